import { formatStepNumber } from '../../scene/stepNumber.ts'
import { useSession } from '../../store/session/session.ts'

/** Formats a step of the run on screen as the counter shows it. */
export function useStepNumberFormatter(): (step: number) => string {
  const recording = useSession((session) => session.opened?.recording)
  return (step) => (recording === undefined ? String(step) : formatStepNumber(recording, step))
}
