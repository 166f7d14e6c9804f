import { useMemo } from 'react'
import { CauseAnalyzer } from '../../engine/causes/causeAnalyzer.ts'
import { currentBranchScenario, type OpenRun } from '../../store/session/openRun.ts'

export function useCauseAnalyzer(opened: OpenRun): CauseAnalyzer {
  const { recording, protocol } = opened
  const scenario = currentBranchScenario(opened)
  return useMemo(() => new CauseAnalyzer(recording, protocol.behavior(scenario)), [recording, protocol, scenario])
}
