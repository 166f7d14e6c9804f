import { useMemo } from 'react'
import { CauseAnalyzer } from '../../engine/causes/causeAnalyzer.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'

export function useCauseAnalyzer(opened: LoadedRun): CauseAnalyzer {
  const { recording, protocol } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  return useMemo(() => new CauseAnalyzer(recording, protocol, scenario), [recording, protocol, scenario])
}
