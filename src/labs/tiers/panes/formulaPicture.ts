import { type Crowd, slowByFormula } from '../../../experiments/tiers/crowd.ts'
import { MOST } from '../../../protocols/tiers/config.ts'
import { oddsText } from '../../../protocols/tiers/parameters.ts'
import type { Picture } from '../../../ui/chart/picture.ts'

const FAN_OUTS = Array.from({ length: 41 }, (_, i) => MOST.shards ** (i / 40))

/** The formula over k, for this cloud's share of slow answers and for those of the examples. */
export function formulaPicture(own: number, examples: readonly Crowd[]): Picture {
  return {
    title: 'Predicted fraction of requests that wait for a slow reply',
    x: { label: 'Fan-out k', scale: 'log10', from: 1, to: MOST.shards, written: [1, 10, 100, 1000] },
    y: { label: 'Fraction of requests delayed', scale: 'linear', from: 0, to: 1 },
    curves: [...new Set([own, ...examples.map(({ config }) => config.slow)])].map((slow, mark) => ({
      name: oddsText(slow),
      shape: 'line',
      tone: slow === own ? 'now' : 'plain',
      mark,
      labelAt: Math.min(MOST.shards, 1 / slow),
      points: FAN_OUTS.map((fanOut) => [fanOut, slowByFormula({ slow, fanOut })]),
    })),
  }
}
