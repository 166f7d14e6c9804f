/** One entry in the list of drafts. The menus need only this list, so it is stored separately from the drafts. */
interface DraftListEntry {
  readonly id: string
  readonly title: string
  /** The title of the lecture that the draft started as. Older drafts lack this field. */
  readonly originalTitle?: string
  /** False for an unchanged copy, which is discarded when the user starts another draft. */
  readonly isEdited: boolean
}

export const DRAFT_LIST_KEY = 'clusterscope.drafts'

/** The drafts that the browser refused to store. They stay available until the tab is closed. */
export const unstoredDrafts = new Map<string, DraftListEntry & { readonly text: string }>()

/** Lists the drafts in this browser, most recently changed first. */
export function listLectureDrafts(): DraftListEntry[] {
  return [...unstoredDrafts.values(), ...readStoredDraftList().filter(({ id }) => !unstoredDrafts.has(id))]
}

export function readStoredDraftList(): DraftListEntry[] {
  try {
    const list: DraftListEntry[] = JSON.parse(localStorage.getItem(DRAFT_LIST_KEY) ?? '[]')
    return list.filter(({ id, title }) => typeof id === 'string' && typeof title === 'string')
  } catch {
    return []
  }
}

export const formatLectureItemTitle = ({ title }: { readonly title: string }): string => title.trim() || 'Untitled'
