import { useSession } from '../../../store/session/session.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'
import type { SidebarPane } from '../../../ui/panes/sidebarPane.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../../sidebarPanes.tsx'
import { ByteComparisonPane } from './ByteComparisonPane.tsx'
import { findByteComparisonKind } from './comparedRuns.ts'
import styles from './panes.module.css'
import { SparkStatePane } from './SparkStatePane.tsx'

/** Shows the program in every step, also if none of its lines runs. */
function ProgramPane() {
  const name = useSession(({ opened }) => opened?.listing[0]?.name)
  return <div className={styles.program}>{name !== undefined && <CodePane idleProcedure={name} />}</div>
}

export const sparkPanes: readonly SidebarPane[] = [
  createCodePane(ProgramPane),
  createSidebarPane('State', SparkStatePane),
  createSidebarPane('Load', ByteComparisonPane, {
    label: 'Bytes',
    appliesTo: (scenario) => findByteComparisonKind(scenario) !== undefined,
    showsInPresenterMode: true,
  }),
  createInvariantsPane(),
]
