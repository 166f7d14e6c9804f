import { useSession } from '../../../store/session.ts'
import { CodePane } from '../../../ui/CodePane.tsx'

/** In a step without code, it shows the procedure that the scenario is about: a client request or an election. */
export function RaftCode() {
  const startsWithWrite = useSession(({ opened }) => opened?.scenario.actions[0]?.do === 'put')
  return <CodePane idleProcedure={startsWithWrite ? 'serve' : 'timeout'} />
}
