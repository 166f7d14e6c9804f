import { FIGURES, type FigureId, type System } from './figures.ts'

/** The largest N. Up to `listed`, the page lists every quorum. For larger N, it uses the formula. */
export const SIZES = { most: 100, listed: 7 } as const

/** The state of the Explore page: a quorum system, and the metric shown in the table. */
export interface Choice extends System {
  readonly figure: FigureId
}

/** The quorum system from the lecture. */
export const START: Choice = { n: 3, w: 2, r: 2, lost: 0, p: 0.01, figure: 'stale' }

/**
 * Returns the settings with different sizes. W and R are limited to N, and the number of lost disks is limited to W.
 */
export function withSizes(choice: Choice, sizes: Partial<System>): Choice {
  const { n, w, r, lost, p } = { ...choice, ...sizes }
  const [acks, answers] = [Math.min(w, n), Math.min(r, n)]
  return { ...choice, n, w: acks, r: answers, lost: Math.min(lost, acks), p }
}

/** Formats the settings for the URL: `n=3&w=2&r=2&p=0.01&lost=0&show=stale`. */
export function formatChoice({ n, w, r, p, lost, figure }: Choice): string {
  return `n=${n}&w=${w}&r=${r}&p=${p}&lost=${lost}&show=${figure}`
}

/** The valid settings from a URL, and its errors. */
export interface ReadChoice {
  readonly settings: Choice
  /** Error messages for a notice. Empty if the URL is valid. */
  readonly faults: readonly string[]
}

/** The label of each URL parameter in error messages. */
const NAMES = { n: 'N', w: 'W', r: 'R', lost: 'The number of lost disks', p: 'The failure chance' } as const

/**
 * Parses the settings from an untrusted URL. Each invalid value is replaced by its default, limited to the valid range.
 */
export function readChoice(rest: string): ReadChoice {
  const query = new URLSearchParams(rest)
  const faults = [...query.keys()]
    .filter((name) => !Object.hasOwn(NAMES, name) && name !== 'show')
    .map((name) => `This page has no setting named “${name.slice(0, 30)}”. Remove it from the link.`)
  const number = (name: keyof typeof NAMES, standard: number, least: number, most: number, isWhole = true) => {
    const text = query.get(name)
    if (text === null) return standard
    const value = text.trim() === '' ? Number.NaN : Number(text)
    if (value >= least && value <= most && (!isWhole || Number.isInteger(value))) return value
    faults.push(`${NAMES[name]} must be a ${isWhole ? 'whole ' : ''}number from ${least} to ${most}.`)
    return standard
  }
  const n = number('n', START.n, 1, SIZES.most)
  const w = number('w', Math.min(START.w, n), 1, n)
  const r = number('r', Math.min(START.r, n), 1, n)
  const lost = number('lost', 0, 0, w)
  const p = number('p', START.p, 0, 1, false)
  const show = query.get('show') ?? START.figure
  const figure = FIGURES.find(({ id }) => id === show)?.id
  if (figure === undefined) faults.push(`The table has no metric named “${show.slice(0, 30)}”.`)
  return { settings: { n, w, r, p, lost, figure: figure ?? START.figure }, faults }
}
