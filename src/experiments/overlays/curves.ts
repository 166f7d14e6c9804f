import type { Axis, Chart, Sweep } from '../experiment.ts'
import { FIVE, type Name, titleOf } from './contenders.ts'

const SIZES = Array.from({ length: 9 }, (_, i) => 2 ** (i + 4))

/** A formula from a paper, as a function of the swept parameter. */
export interface Formula {
  readonly name: string
  readonly label?: string
  /** The overlays whose measured metric is compared with this formula. */
  readonly overlays?: readonly Name[]
  readonly source: string
  at(x: number): number
}

/** Repeats the descriptions of shared metrics for all five DHTs, with the DHT's name as a prefix of each key. */
export const ofEach = (meanings: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    FIVE.flatMap((name) => Object.entries(meanings).map(([figure, meaning]) => [name + figure, meaning])),
  )

export const chartOfFive = (title: string, x: Axis, share: string): Chart => ({
  title,
  x,
  y: { label: share, scale: 'linear', from: 0 },
  kind: 'line',
  shows: FIVE.map(titleOf),
})

export type Against = Pick<Sweep, 'parameter' | 'x'> & { readonly values: readonly number[] }

export const AGAINST_NODES: Against = {
  parameter: 'nodes',
  values: SIZES,
  x: { label: 'Number of nodes', scale: 'log2' },
}

/** Defines a sweep that plots one metric for all five DHTs. */
export function sweepOfFive(
  title: string,
  figure: string,
  y: Axis,
  against: Against,
  formulas: readonly Formula[] = [],
): Sweep {
  return {
    ...against,
    title,
    y,
    figures: FIVE.map((name) => {
      const index = formulas.findIndex(({ overlays }) => overlays?.includes(name))
      return { figure: name + figure, name: titleOf(name), referenceIndex: index < 0 ? undefined : index }
    }),
    reference: formulas.map(({ name, label, source, at }) => ({
      name,
      label,
      source,
      points: against.values.map((x) => [x, at(x)]),
    })),
  }
}
