import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'
import { findOfferAnsweredByDraft } from '../answer/draft.ts'
import { useUnsentOfferAnswer } from '../answer/draftStore.ts'
import { getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import { useMesosRun } from '../typedRun.ts'
import { FrameworkRankingTable } from './FrameworkRankingTable.tsx'
import styles from './MesosCodePane.module.css'

/**
 * Shows the step's pseudocode. While the user answers an offer, no code runs, so the pane explains why the master made
 * the offer instead.
 */
export function MesosCodePane() {
  const frame = useMesosRun()?.frame
  const draft = useUnsentOfferAnswer().draft
  const answer = frame && findOfferAnsweredByDraft(draft, frame)
  if (frame === undefined || answer === undefined) return <CodePane />
  const { ledger, allocator } = leadingMasterState(frame)
  const decision = ledger.findLast(({ picked }) => picked === answer.framework)
  if (decision === undefined) return <CodePane />
  return (
    <section className={styles.pane} aria-label="Why you received this offer">
      <h2>Why you received this offer</h2>
      <FrameworkRankingTable decision={decision} allocator={allocator} identities={getActiveFrameworkStyles(frame)} />
    </section>
  )
}
