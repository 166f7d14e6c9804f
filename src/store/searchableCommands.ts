/** Something that the run on screen offers, and that the search can run. */
export interface SearchableCommand {
  readonly title: string
  readonly group: 'actions' | 'layers'
  run(): void
}

const sources = new Set<() => readonly SearchableCommand[]>()

/** Adds the commands of a component. Returns a function that removes them. */
export function registerSearchableCommands(list: () => readonly SearchableCommand[]): () => void {
  sources.add(list)
  return () => void sources.delete(list)
}

export const listSearchableCommands = (): SearchableCommand[] => [...sources].flatMap((list) => list())
