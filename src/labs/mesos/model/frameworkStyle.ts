import type { World } from '../../../engine/kernel/world.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'

/** Five colors, each solid, striped and dotted. */
const [COLOR_COUNT, STYLE_COUNT] = [5, 15]
const PATTERNS = ['solid', 'stripes', 'dots'] as const

/** How a framework is drawn everywhere on the page: a color with a pattern, and the letters that label its tasks. */
export interface FrameworkStyle {
  readonly name: string
  /** The style index, from 0 to 14. Consecutive indices differ in both color and pattern. */
  readonly look: number
  /** `H` for Hadoop. Two letters if another framework starts with the same letter. */
  readonly letters: string
}

/** Returns the color (`--cat-1` to `--cat-5`) and the pattern for a style index. */
export function getColorAndPattern(look: FrameworkStyle['look']) {
  return {
    colour: ((look % COLOR_COUNT) + 1) as 1 | 2 | 3 | 4 | 5,
    pattern: PATTERNS[look % PATTERNS.length] as (typeof PATTERNS)[number],
  }
}

/** Returns the SVG fill for a framework's shapes. The patterns are defined in `SharedSvgDefs`. */
export function getFrameworkFill({ look }: Pick<FrameworkStyle, 'look'>): string {
  const { colour, pattern } = getColorAndPattern(look)
  return pattern === 'solid' ? `var(--cat-${colour})` : `url(#${pattern}-cat-${colour})`
}

/**
 * Derives a style index from a name, so that a framework looks the same in every scenario. Names in a series, such as
 * A, B or F1, F2, get consecutive indices. The constants are chosen so that Hadoop and A get the first style, and MPI
 * and B get the second.
 */
function hashNameToStyle(name: string): number {
  const number = getNumericSuffix(name) ?? ''
  const stem = name.slice(0, name.length - number.length)
  let hash = 0
  for (const letter of stem) hash = (hash * 404 + (letter.codePointAt(0) as number)) % 997
  return (hash + 10 + Number(number)) % STYLE_COUNT
}

/**
 * Gives each name its own style index. If an earlier name has that index, uses the next free one, as long as any is
 * free.
 */
export function assignFrameworkStyles(names: readonly string[]): number[] {
  const taken = new Set<number>()
  return names.map((name) => {
    let look = hashNameToStyle(name)
    while (taken.has(look) && taken.size < STYLE_COUNT) look = (look + 1) % STYLE_COUNT
    taken.add(look)
    return look
  })
}

/** Returns the style of each framework that has not been removed, in the order in which the frameworks were added. */
export function getActiveFrameworkStyles(world: World<MesosNodeState>): ReadonlyMap<string, FrameworkStyle> {
  return new Map([...getAllFrameworkStyles(world)].filter(([name]) => world.status(name) !== 'stopped'))
}

/**
 * Returns the styles of all frameworks, including removed ones, so that removing a framework does not change the other
 * styles.
 */
export function getAllFrameworkStyles(world: World<MesosNodeState>): ReadonlyMap<string, FrameworkStyle> {
  const names = world.addresses.filter((address) => world.state(address)?.role === 'framework').map(String)
  const looks = assignFrameworkStyles(names)
  return new Map(
    names.map((name, i) => {
      const first = name.slice(0, 1).toUpperCase()
      const isShared = names.some((other) => other !== name && other.slice(0, 1).toUpperCase() === first)
      const letters = isShared ? `${first}${name.slice(1, 2)}` : first
      return [name, { name, look: looks[i] as number, letters }]
    }),
  )
}

/** Returns a short label for a task: "H1" for task 1 of Hadoop, "J1·3" for task 3 of its job 1. */
export function formatMesosTaskLabel(
  style: FrameworkStyle | undefined,
  task: string,
  job: string | null = null,
): string {
  // Keep MapReduce task names, because a map and a reduce task can have the same number and the narration uses these
  // names.
  if (/^[mr]\d+(?:\.\d+)?$/.test(task)) return task
  const number = getNumericSuffix(task)
  const jobs = formatJobLabel(job)
  if (jobs !== undefined && number !== undefined) return `${jobs}·${number}`
  return `${style?.letters ?? ''}${number ?? task.slice(0, 3)}`
}

/** Returns "J1" for job 1. Returns undefined for a job name without a number, which would be too long for a figure. */
function formatJobLabel(job: string | null): string | undefined {
  const number = job === null ? undefined : getNumericSuffix(job)
  return number === undefined ? undefined : `${job?.slice(0, 1).toUpperCase()}${number}`
}

const getNumericSuffix = (name: string) => /(\d+)$/.exec(name)?.[1]
