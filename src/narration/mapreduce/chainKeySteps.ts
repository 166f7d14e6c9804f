import type { RecordedMilestone } from '../../engine/record/recording.ts'

/** More key steps than this leave no space for their labels on the timeline. */
const MAX_KEY_STEPS = 8

/** The milestones of a job that become key steps, the most important first. */
const PHASES = [
  { kinds: ['chainedJobDone'], name: 'done' },
  { kinds: ['mapsDone', 'mapsDoneAgain'], name: 'map' },
  { kinds: ['shuffleDone'], name: 'shuffle' },
]

/** Chooses key steps that are spread evenly over the jobs of a chain. Returns undefined if no chained job finishes. */
export function chooseKeyStepsOfJobChain(
  milestones: readonly RecordedMilestone[],
): { step: number; label: string }[] | undefined {
  const ends = milestones.filter(({ kind }) => kind === 'chainedJobDone').map(({ step }) => step)
  if (ends.length === 0) return undefined
  const phases = PHASES.slice(0, Math.max(1, Math.floor(MAX_KEY_STEPS / ends.length)))
  const stride = Math.ceil(ends.length / MAX_KEY_STEPS)
  const steps = ends.flatMap((end, i) => {
    if ((ends.length - 1 - i) % stride !== 0) return []
    const ofJob = milestones.filter(({ step }) => step > (ends[i - 1] ?? 0) && step <= end)
    return phases.flatMap(({ kinds, name }) => {
      const found = ofJob.find(({ kind }) => kinds.includes(kind))
      return found === undefined ? [] : [{ step: found.step, label: `Job ${i + 1}: ${name}` }]
    })
  })
  const others = milestones.filter(({ kind }) => kind === 'inputWritten' || kind === 'jobFailed')
  return [...steps, ...others.map(({ step, label }) => ({ step, label }))].sort((a, b) => a.step - b.step)
}
