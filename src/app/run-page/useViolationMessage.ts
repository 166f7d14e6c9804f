import { useMemo } from 'react'
import type { LabViews } from '../../labs/lab.ts'
import { findFirstViolations } from '../../scene/firstViolations.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import type { OpenRun } from '../../store/session/openRun.ts'

/** Returns a sentence about a violated invariant, at the step of the violation and again at the end of the run. */
export function useViolationMessage(
  { recording, protocol, cursor, tree, branch }: OpenRun,
  isAtEnd: boolean,
  describeViolation: LabViews['describeViolation'],
): { says: string; isBroken: boolean } | undefined {
  const canCheck = recording.complete && describeViolation !== undefined
  const violations = useMemo(
    () => (canCheck ? findFirstViolations(recording, protocol.suite.properties) : []),
    [canCheck, recording, protocol],
  )
  if (!canCheck) return undefined
  const violation = violations.find(({ step }) => step === cursor) ?? (isAtEnd ? violations[0] : undefined)
  if (violation === undefined)
    return isAtEnd && tree.branch(branch).scenario.without?.length
      ? {
          says: 'With your code change, no invariant was violated in this run. Another run might still violate one.',
          isBroken: false,
        }
      : undefined
  const { property, step } = violation
  const more =
    step !== cursor && violations.length > 1 ? ` In total, ${violations.length} invariants were violated.` : ''
  const reason = describeViolation(property.name, recording.frame(step))
  return {
    isBroken: true,
    says: `“${property.label}” ${step === cursor ? 'is violated at this step' : `was violated at step ${formatStepNumber(recording, step)}`}${reason ? `: ${reason}` : ''}.${more}`,
  }
}
