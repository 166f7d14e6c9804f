import type { World } from '../../../engine/kernel/world.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { focusOf } from '../../../scene/focus.ts'
import { useSession } from '../../../store/session.ts'
import { useView } from '../../../store/view.ts'
import { CodePane } from '../../../ui/CodePane.tsx'
import { NodeId } from '../../../ui/NodeId.tsx'
import { decisionAt } from '../picture/decision.ts'
import { tableInEvent } from '../picture/fingers.ts'
import styles from './ChordCode.module.css'
import { FingerTable } from './FingerTable.tsx'

/** So many rows of a finger table have room under the code of a projection. */
const MOST_ROWS = 7

/** The pseudo-code. A projection has no inspector: the finger table that the running line is about stands under it. */
export function ChordCode() {
  const presenting = useView((view) => view.presenting)
  return (
    <>
      <CodePane />
      {presenting && <ProjectedFingers />}
    </>
  )
}

function ProjectedFingers() {
  const opened = useSession((session) => session.opened)
  if (opened === undefined) return null
  const { frame, scenario } = opened
  const focus = focusOf(frame)
  const id = tableInEvent(frame, focus)
  const state = id === undefined ? undefined : (frame as World<ChordState>).state(id)
  if (id === undefined || state === undefined) return null
  const { bits } = scenario.config as ChordConfig
  return (
    <div className={styles.fingers}>
      <p>
        Finger table of node <NodeId address={id} />
      </p>
      <FingerTable
        id={id}
        state={state}
        focus={focus}
        bits={bits}
        decision={decisionAt(frame, id)}
        most={MOST_ROWS}
      />
    </div>
  )
}
