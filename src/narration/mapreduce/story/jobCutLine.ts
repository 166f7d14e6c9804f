import { findByName } from '../../../engine/text/collections.ts'
import { parseAttemptId } from '../../../protocols/mapreduce/state.ts'
import { changedValueInSentence as mark, say } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { type FinishedJobRun, summarizeJobRun } from './jobSummary.ts'

export const CUT_LINES_PART = 'cut lines'

/**
 * If a split starts inside a line, returns the key step that explains it, and the map task that acts in that step. That
 * task is the last to run map, so that the key step about map itself can come first.
 */
export function explainCutLine(run: FinishedJobRun): { keyStep: StoryStep; task: number } | undefined {
  const { jobs, client } = summarizeJobRun(run)
  const cut = (jobs[0]?.maps ?? []).findIndex(
    ({ split: { file, offset } }) =>
      offset > 0 && /^[^\r\n]{2}$/.test(findByName(client.input, file)?.data.slice(offset - 1, offset + 1) ?? ''),
  )
  if (cut < 0 || run.scenario.without?.includes('map.finish')) return undefined
  const { steps, milestones } = run.recording
  const barrier = milestones.find(({ kind }) => kind === 'mapsDone')?.step ?? 0
  const last = steps
    .slice(0, barrier)
    .findLast(({ input }) => (input as { kind?: string } | undefined)?.kind === 'mapped')
  if (last === undefined) return undefined
  const headline = say`Splits are cut ${mark('by bytes, not by lines')}. A map task finishes a line that its split cuts, and the next task skips that part, so each word is read once.`
  return {
    keyStep: {
      step: last.index,
      label: 'Cut lines',
      headline,
      subjects: { parts: [`split ${cut - 1}`, `split ${cut}`, CUT_LINES_PART] },
    },
    task: parseAttemptId((last.input as { attempt: string }).attempt).task,
  }
}
