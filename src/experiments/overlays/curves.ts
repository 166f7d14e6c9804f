import type { Axis, Chart, Sweep } from '../experiment.ts'
import { FIVE, type Name, titleOf } from './contenders.ts'

const SIZES = Array.from({ length: 9 }, (_, i) => 2 ** (i + 4))

/** What a paper derives, as a function of what a sweep varies. */
export interface Formula {
  readonly name: string
  readonly label?: string
  /** The overlays whose measured figure is compared with this formula. */
  readonly overlays?: readonly Name[]
  readonly source: string
  at(x: number): number
}

/** The meanings of figures that each of the five has. */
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

/** One figure of all five. */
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
