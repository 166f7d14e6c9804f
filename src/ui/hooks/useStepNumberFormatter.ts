import { formatStepNumber } from '../../scene/stepNumber.ts'
import { useSession } from '../../store/session/session.ts'

/**
 * Returns a function that formats a step of the current run with the same number that the timeline's step counter
 * shows.
 */
export function useStepNumberFormatter(): (step: number) => string {
  const recording = useSession((session) => session.opened?.recording)
  return (step) => (recording === undefined ? String(step) : formatStepNumber(recording, step))
}
