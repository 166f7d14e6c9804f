import type { World } from '../../engine/kernel/world.ts'
import type { MesosState } from '../../protocols/mesos/state.ts'

/** Five colours, each solid, striped and dotted. */
const [COLOURS, LOOKS] = [5, 15]
const PATTERNS = ['solid', 'stripes', 'dots'] as const

/** The look of a framework everywhere on the page: a colour with a pattern, and the letters of its tasks. */
export interface Identity {
  readonly name: string
  /** 0..14; neighbours differ in the colour and in the pattern. */
  readonly look: number
  /** `H` for Hadoop; two letters where another framework begins with the same one. */
  readonly letters: string
}

/** The colour, one of `--cat-1` to `--cat-5`, and the pattern of a look. */
export function lookOf(look: Identity['look']): {
  colour: 1 | 2 | 3 | 4 | 5
  pattern: (typeof PATTERNS)[number]
} {
  return {
    colour: ((look % COLOURS) + 1) as 1 | 2 | 3 | 4 | 5,
    pattern: PATTERNS[look % PATTERNS.length] as (typeof PATTERNS)[number],
  }
}

/** What a shape of this identity is filled with; the patterns are in `ui/FigureDefs.tsx`. */
export function fillOf({ look }: Pick<Identity, 'look'>): string {
  const { colour, pattern } = lookOf(look)
  return pattern === 'solid' ? `var(--cat-${colour})` : `url(#${pattern}-cat-${colour})`
}

/**
 * The look that goes with a name, so that a framework has the same one in every scenario. Single letters and
 * numbered names follow each other. With these constants Hadoop and MPI have the first two looks, and so have A and B.
 */
function lookOfName(name: string): number {
  const number = numberOf(name) ?? ''
  const stem = name.slice(0, name.length - number.length)
  let hash = 0
  for (const letter of stem) hash = (hash * 404 + (letter.codePointAt(0) as number)) % 997
  return (hash + 10 + Number(number)) % LOOKS
}

/** Each name's own look; where an earlier one has that, the next that is free, as long as there are any. */
function looksOf(names: readonly string[]): number[] {
  const taken = new Set<number>()
  return names.map((name) => {
    let look = lookOfName(name)
    while (taken.has(look) && taken.size < LOOKS) look = (look + 1) % LOOKS
    taken.add(look)
    return look
  })
}

/** The frameworks that take part, in the order in which they came, each with its look. */
export function identitiesOf(world: World<MesosState>): ReadonlyMap<string, Identity> {
  return new Map([...allIdentities(world)].filter(([name]) => world.status(name) !== 'stopped'))
}

/** The same with those that have been removed: the others keep their looks when one goes. */
export function allIdentities(world: World<MesosState>): ReadonlyMap<string, Identity> {
  const names = world.addresses.filter((address) => world.state(address)?.role === 'framework').map(String)
  const looks = looksOf(names)
  return new Map(
    names.map((name, i) => {
      const first = name.slice(0, 1).toUpperCase()
      const isShared = names.some((other) => other !== name && other.slice(0, 1).toUpperCase() === first)
      const letters = isShared ? `${first}${name.slice(1, 2)}` : first
      return [name, { name, look: looks[i] as number, letters }]
    }),
  )
}

/** A task in few characters: "H1" for task 1 of Hadoop, "J1·3" for task 3 of its job 1. */
export function taskLabel(identity: Identity | undefined, task: string, job: string | null = null): string {
  // A map and a reduce may have one number, and the sentence calls them by these names.
  if (/^[mr]\d+(?:\.\d+)?$/.test(task)) return task
  const number = numberOf(task)
  const jobs = jobLabel(job)
  if (jobs !== undefined && number !== undefined) return `${jobs}·${number}`
  return `${identity?.letters ?? ''}${number ?? task.slice(0, 3)}`
}

/** "J1" for job 1; undefined for a job whose name has no number, which is too long for a figure. */
function jobLabel(job: string | null): string | undefined {
  const number = job === null ? undefined : numberOf(job)
  return number === undefined ? undefined : `${job?.slice(0, 1).toUpperCase()}${number}`
}

const numberOf = (name: string) => /(\d+)$/.exec(name)?.[1]
