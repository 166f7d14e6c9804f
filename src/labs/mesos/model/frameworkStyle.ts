import { abbreviateFrameworkName, getNumericSuffix } from '../../../narration/mesos/taskLabels.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { TONES, type Tone } from '../../../scene/graphics/tones.ts'

export { formatMesosTaskLabel } from '../../../narration/mesos/taskLabels.ts'

/** There are 15 framework styles, because each of five colors can be solid, striped or dotted. */
const [COLOR_COUNT, STYLE_COUNT] = [5, 15]
const PATTERNS = ['solid', 'stripes', 'dots'] as const
/** The frameworks of the lessons are teal, brown and purple, because blue marks offers and messages. */
const LESSON_STYLES = new Map(Object.entries({ Hadoop: 12, MPI: 1, Pregel: 14, Spark: 9 }))

/** How a framework is drawn everywhere on the page: a color with a pattern, and the letters that label its tasks. */
export interface FrameworkStyle {
  readonly name: string
  /** The style index, from 0 to 14. Consecutive indices differ in both color and pattern. */
  readonly look: number
  /** The abbreviation in task labels, such as `H` for Hadoop. */
  readonly letters: string
}

/** The style of each framework, by name. */
export type FrameworkStylesByName = ReadonlyMap<string, FrameworkStyle>

/** Returns the color (`--cat-1` to `--cat-5`) and the pattern for a style index. */
export function getColorAndPattern(look: FrameworkStyle['look']) {
  return {
    colour: ((look % COLOR_COUNT) + 1) as 1 | 2 | 3 | 4 | 5,
    pattern: PATTERNS[look % PATTERNS.length] as (typeof PATTERNS)[number],
  }
}

/**
 * Returns the SVG fill for a framework's shapes. An unknown framework is gray. `SharedSvgDefs` defines the patterns.
 */
export function getFrameworkFill(style: Pick<FrameworkStyle, 'look'> | undefined): string {
  if (style === undefined) return 'var(--band-b)'
  const { colour, pattern } = getColorAndPattern(style.look)
  return pattern === 'solid' ? `var(--cat-${colour})` : `url(#${pattern}-cat-${colour})`
}

export const getFrameworkTone = (style: FrameworkStyle | undefined): Tone =>
  `category${getColorAndPattern(style?.look ?? 0).colour}`

export const getFrameworkColors = (style: FrameworkStyle | undefined) => TONES[getFrameworkTone(style)]

/**
 * Derives a style index from a name, so that a framework looks the same in every scenario. Names in a series, such as
 * A, B or F1, F2, get consecutive indices. The constants are chosen so that A gets the first style.
 */
function hashNameToStyle(name: string): number {
  const number = getNumericSuffix(name) ?? ''
  const stem = name.slice(0, name.length - number.length)
  let hash = 0
  for (const letter of stem) hash = (hash * 404 + (letter.codePointAt(0) as number)) % 997
  return LESSON_STYLES.get(name) ?? (hash + 10 + Number(number)) % STYLE_COUNT
}

/**
 * Gives each framework name its own style index. If an earlier name already has the index derived from this name, the
 * next free index is used. Styles repeat only when all of them are taken.
 */
function assignFrameworkStyleIndices(names: readonly string[]): number[] {
  const taken = new Set<number>()
  return names.map((name) => {
    // Small cells have no pattern, so a color is used twice only when all colors are taken.
    const period = taken.size < COLOR_COUNT ? COLOR_COUNT : STYLE_COUNT
    const isTaken = (index: number) => [...taken].some((other) => other % period === index % period)
    let look = hashNameToStyle(name)
    while (isTaken(look) && taken.size < STYLE_COUNT) look = (look + 1) % STYLE_COUNT
    taken.add(look)
    return look
  })
}

/** Returns a framework's style on the pages that show predefined examples. It is the same as in the lab. */
export const getStyleOfExampleFramework = (name: string): FrameworkStyle => ({
  name,
  look: hashNameToStyle(name),
  letters: name.slice(0, 1),
})

export const getFillOfExampleFramework = (name: string): string => getFrameworkFill(getStyleOfExampleFramework(name))

/** Returns the style of each framework that has not been removed, in the order in which the frameworks were added. */
export function getActiveFrameworkStyles(world: MesosWorld): FrameworkStylesByName {
  return new Map([...getAllFrameworkStyles(world)].filter(([name]) => world.status(name) !== 'stopped'))
}

/**
 * Returns the styles of all frameworks, including removed ones, so that removing a framework does not change the other
 * styles.
 */
export function getAllFrameworkStyles(world: MesosWorld): FrameworkStylesByName {
  const names = mesosNodesWithRole(world, 'framework').map(([name]) => name)
  const looks = assignFrameworkStyleIndices(names)
  return new Map(
    names.map((name, i) => [name, { name, look: looks[i] as number, letters: abbreviateFrameworkName(name, names) }]),
  )
}
