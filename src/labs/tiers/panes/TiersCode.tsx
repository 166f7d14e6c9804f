import { CodePane } from '../../../ui/CodePane.tsx'

/** In a step without code, it shows how a web server answers a request. */
export const TiersCode = () => <CodePane idleProcedure="answer" />
