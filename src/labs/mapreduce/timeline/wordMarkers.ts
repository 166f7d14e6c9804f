import type { Recording } from '../../../engine/record/recording.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { mapReduceSettingsOf } from '../../../protocols/mapreduce/settings.ts'
import type { StepInvolvingFollowedWord } from '../../../scene/timeline/spaceTimeLayout.ts'
import { countOccurrences } from '../follow-word/countOccurrences.ts'
import { findFollowedWordEvents } from '../follow-word/wordEvents.ts'

/** The maximum stroke width of a line between two lanes. */
const MAX_STROKE_PX = 5

/** Returns timeline markers for the steps that affect a word, with lines from the map tasks to the reducer. */
export function wordTimelineMarkers(
  recording: Recording<unknown>,
  length: number,
  config: unknown,
  word: string,
): readonly StepInvolvingFollowedWord[] {
  const events = findFollowedWordEvents(recording, length, word, mapReduceSettingsOf(config as MapReduceConfig).shape)
  return events.map(({ step, address, kind, map, values }) => {
    if (kind !== 'shuffle') return { step, address }
    const source = events.findLast((event) => event.kind === 'combine' && event.map === map && event.step < step)
    const width = Math.min(MAX_STROKE_PX, 0.5 + 1.5 * countOccurrences(values))
    return { step, address, ...(source && { source: { step: source.step, address: source.address, width } }) }
  })
}
