import { useMemo } from 'react'
import type { LabViews } from '../labs/lab.ts'
import { findFirstViolations } from '../scene/breaches.ts'
import { formatStepNumber } from '../scene/stepNumber.ts'
import type { OpenRun } from '../store/opened.ts'

/** Returns a sentence about a violated invariant, at the step of the violation and again at the end of the run. */
export function useBreach(
  { recording, protocol, cursor, tree, branch }: OpenRun,
  isAtEnd: boolean,
  breachWords: LabViews['describeViolation'],
): { says: string; isBroken: boolean } | undefined {
  const isJudged = recording.complete && breachWords !== undefined
  const breaches = useMemo(
    () => (isJudged ? findFirstViolations(recording, protocol.suite.properties) : []),
    [isJudged, recording, protocol],
  )
  if (!isJudged) return undefined
  const breach = breaches.find(({ step }) => step === cursor) ?? (isAtEnd ? breaches[0] : undefined)
  if (breach === undefined)
    return isAtEnd && tree.branch(branch).scenario.without?.length
      ? {
          says: 'With your code change, no invariant was violated in this run. Another run might still violate one.',
          isBroken: false,
        }
      : undefined
  const { property, step } = breach
  const more = step !== cursor && breaches.length > 1 ? ` In total, ${breaches.length} invariants were violated.` : ''
  const why = breachWords(property.name, recording.frame(step))
  return {
    isBroken: true,
    says: `“${property.label}” ${step === cursor ? 'is violated at this step' : `was violated at step ${formatStepNumber(recording, step)}`}${why ? `: ${why}` : ''}.${more}`,
  }
}
