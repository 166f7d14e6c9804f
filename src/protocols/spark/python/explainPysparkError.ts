import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { describeEndlessOutput, explainPythonError, formatShellCommand } from '../../python/explainPythonError.ts'
import { findNotebookPosition } from './notebook.ts'
import { MAX_PYSPARK_OUTPUT_CHARACTERS, type PysparkRequest } from './pythonRequest.ts'

/** Adds the cause of a program's error to its reason, in further lines. `name` is the name of the user's file. */
export function explainPysparkError(
  error: UserCodeError,
  name: string,
  request: Pick<PysparkRequest, 'source' | 'arguments' | 'hasTerminal'>,
): UserCodeError {
  if (error.reason === 'OutputLimitExceeded')
    return new UserCodeError(describeEndlessOutput(name, MAX_PYSPARK_OUTPUT_CHARACTERS), error)
  const position = findNotebookPosition(request.source, error.line)
  const advice = explainPythonError({
    name: position ? `Cell ${position.cell} of ${name}` : name,
    source: position?.cellSource ?? request.source,
    error: error.reason,
    localCommand: request.hasTerminal
      ? undefined
      : formatShellCommand(['npx', 'clusterscope', 'spark', name, ...request.arguments]),
  })
  return advice === undefined ? error : new UserCodeError(`${error.reason}\n${advice}`, error)
}
