import { labs } from '../../../src/labs/registry.ts'

/** What every lab of the registry offers. `places` are its built-in scenarios, as the beginnings of their URLs. */
export const everyRun = await Promise.all(
  labs.map(async (lab) => {
    const { scenarios, pages } = await lab.loadContents()
    return { lab: lab.id, first: lab.first, places: scenarios.map(({ name }) => `${lab.id}/${name}`), pages }
  }),
)

/**
 * The samples of a sweep for every lab of the registry. A lab without an entry in `chosen` gets the default for its
 * first scenario, so a new lab is covered from the start.
 */
export function samplesByLab<Sample>(
  chosen: Readonly<Record<string, Sample>>,
  defaultFor: (firstScenario: string) => Sample,
): [lab: string, sample: Sample][] {
  const unknown = Object.keys(chosen).filter((id) => !labs.some((lab) => lab.id === id))
  if (unknown.length > 0) throw new Error(`The registry has no lab ${unknown.join(', ')}`)
  return labs.map(({ id, first }) => [id, chosen[id] ?? defaultFor(first)])
}

/** The URLs of the labs' pages that are missing from `listed`. All labs share one experiments page. */
export function unlistedPages(listed: readonly string[]): string[] {
  const isListed = (url: string) => listed.some((other) => `${other}/`.startsWith(`${url}/`))
  return everyRun
    .flatMap(({ lab, pages }) => pages.filter(({ id }) => id !== 'experiments').map(({ id }) => `#/${lab}/${id}`))
    .filter((url) => !isListed(url))
}
