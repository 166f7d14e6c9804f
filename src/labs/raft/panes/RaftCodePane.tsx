import { useSession } from '../../../store/session/session.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'

/**
 * The pseudocode pane. If a step runs no code, the pane shows the scenario's main procedure: a client request or an
 * election.
 */
export function RaftCodePane() {
  const startsWithWrite = useSession(({ opened }) => opened?.scenario.actions[0]?.do === 'put')
  return <CodePane idleProcedure={startsWithWrite ? 'serve' : 'timeout'} />
}
