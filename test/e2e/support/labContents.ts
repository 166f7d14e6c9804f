import { listOfferedScenarios } from '../../../src/labs/offeredScenarios.ts'
import { LABS } from '../../../src/labs/registry.ts'

/** The scenarios and pages of every lab in the registry. Each built-in scenario is given as the start of its URL. */
export const labContents = await Promise.all(
  LABS.map(async (lab) => {
    const { scenarios, pages } = await lab.loadContents()
    const placeOf = ({ name }) => `${lab.id}/${name}`
    const offeredPlaces = listOfferedScenarios({ scenarios }).map(placeOf)
    return { lab: lab.id, first: lab.firstScenario, places: scenarios.map(placeOf), offeredPlaces, pages }
  }),
)

/**
 * Returns the test samples for every lab in the registry. A lab without an entry in `chosen` gets the default for its
 * first scenario, so a new lab is covered automatically.
 */
export function samplesByLab<Sample>(
  chosen: Readonly<Record<string, Sample>>,
  defaultFor: (firstScenario: string) => Sample,
): [lab: string, sample: Sample][] {
  const unknown = Object.keys(chosen).filter((id) => !LABS.some((lab) => lab.id === id))
  if (unknown.length > 0) throw new Error(`The registry has no lab ${unknown.join(', ')}`)
  return LABS.map(({ id, firstScenario }) => [id, chosen[id] ?? defaultFor(firstScenario)])
}

/**
 * Returns the URLs of the lab pages that are missing from `listed`. The experiments page is skipped, because all labs
 * share it.
 */
export function unlistedPages(listed: readonly string[]): string[] {
  const isListed = (url: string) => listed.some((other) => `${other}/`.startsWith(`${url}/`))
  return labContents
    .flatMap(({ lab, pages }) => pages.filter(({ id }) => id !== 'experiments').map(({ id }) => `#/${lab}/${id}`))
    .filter((url) => !isListed(url))
}
