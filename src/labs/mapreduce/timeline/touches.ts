import type { Recording } from '../../../engine/record/recording.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { mapReduceSettingsOf } from '../../../protocols/mapreduce/settings.ts'
import type { FollowedWordStep } from '../../../scene/spaceTime.ts'
import { countOf } from '../picture/counts.ts'
import { trailOf } from '../picture/trail.ts'

/** The maximum stroke width of a line between two lanes. */
const WIDEST = 5

/** Returns timeline markers for the steps that affect a word, with lines from the map tasks to the reducer. */
export function touches(
  recording: Recording<unknown>,
  length: number,
  config: unknown,
  word: string,
): readonly FollowedWordStep[] {
  const trail = trailOf(recording, length, word, mapReduceSettingsOf(config as MapReduceConfig).shape)
  return trail.map(({ step, address, kind, map, values }) => {
    if (kind !== 'shuffle') return { step, address }
    const source = trail.findLast((touch) => touch.kind === 'combine' && touch.map === map && touch.step < step)
    const width = Math.min(WIDEST, 0.5 + 1.5 * countOf(values))
    return { step, address, ...(source && { source: { step: source.step, address: source.address, width } }) }
  })
}
