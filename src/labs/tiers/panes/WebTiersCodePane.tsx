import { CodePane } from '../../../ui/panes/CodePane.tsx'

/** If a step runs no code, the pane shows the procedure with which a web server answers a request. */
export const WebTiersCodePane = () => <CodePane idleProcedure="answer" />
