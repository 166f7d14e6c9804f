import { useState } from 'react'
import { areEqualAsJson } from '../../../../engine/record/difference.ts'
import { fillClusterByRule } from '../../../../page-models/mesos/design/manualOffers.ts'
import { type MesosDesignUrlState, mesosDesignUrlCodec } from '../../../../page-models/mesos/design/urlState.ts'
import { useLectureTask } from '../../../../store/presentedStop.ts'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { usePermissions } from '../../../../ui/page/usePermissions.ts'
import { useScreenToggles } from '../../../../ui/page/useScreenToggles.ts'
import type { LabPageProps } from '../../../lab.ts'

type TaskSizes = Pick<MesosDesignUrlState, 'hadoop' | 'pregel'>

/**
 * Returns the page's state. A chapter's screen that shows `ownSizes` continues with the counterexample that the student
 * has found in a task. The sizes in its URL are for a student who has skipped the task. The third result is a
 * counterexample that the student has found and then left during the task, and the fourth says which controls the
 * screen hides.
 */
export function useMesosDesignState(props: LabPageProps) {
  const [inUrl, setInUrl] = usePageState(props, mesosDesignUrlCodec)
  const [own, setOwn] = useState<TaskSizes>()
  // Later screens let the student try other sizes, which must not replace the counterexample on earlier screens.
  const [edited, setEdited] = useState<TaskSizes>()
  const isSearching = useLectureTask() !== undefined
  const [screenToggles, { canExplore }] = [useScreenToggles(), usePermissions()]
  // A user who may explore keeps all controls, except during a task.
  const toggles = canExplore && !isSearching ? {} : screenToggles
  const { ownSizes: showsOwn, sizes: canEdit = true } = toggles
  const { hadoop, pregel, rule } = inUrl
  const isFound = isSearching && rule === 'sum' && fillClusterByRule(rule, [hadoop, pregel]).isUnfair
  if (isFound && !areEqualAsJson(own, { hadoop, pregel })) setOwn({ hadoop, pregel })
  const state = showsOwn ? { ...inUrl, ...own, ...(canEdit && edited) } : inUrl
  const set = (changes: Partial<MesosDesignUrlState>) => {
    const next = { ...state, ...changes }
    if (showsOwn && canEdit) setEdited({ hadoop: next.hadoop, pregel: next.pregel })
    setInUrl(next)
  }
  const passedCounterexample = isSearching && rule === 'sum' && !isFound ? own : undefined
  return [state, set, passedCounterexample, toggles] as const
}
