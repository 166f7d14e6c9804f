import type { Option } from './arguments.ts'
import { command, isPackage } from './place.ts'
import { type Verb, verbs } from './verbs.ts'

const INDENT = ' '.repeat(20)

const described = Object.entries(verbs).map(([name, { operand, needsOperand, description }]) => {
  const call = operand === '' || needsOperand ? `${name} ${operand}` : `${name} [${operand}]`
  return `  ${call.padEnd(INDENT.length - 2)}${description.join(`\n${INDENT}`)}`
})

export const USAGE: string = `Usage: ${command} VERB FILE
${described.join('\n')}

FILE is a path, - for standard input, or the name of a built-in scenario, such as chord-join-50.
VERB --help lists the options of a verb. experiment NAME --help lists the options of an experiment.${
  isPackage ? '\nWithout a verb, Clusterscope runs the verb page.' : ''
}
Exit status: 0 success; 1 an "expect" entry of the scenario failed; 2 invalid input; 3 internal error;
4 the output could not be written.`

/** Returns the output of `VERB --help`, which lists the verb's options for the given operand. */
export function helpOf(
  name: string,
  verb: Verb,
  operand: string | undefined,
  options: Readonly<Record<string, Option>>,
): string {
  const lines = [
    ...Object.entries(options).map(([option, about]) => line(`--${option} ${about.default ?? 'K'}`, about)),
    ...Object.entries(verb.switches ?? {}).map(([option, about]) => line(`--${option}`, about)),
  ]
  const operands = verb.needsOperand || operand === undefined ? verb.operand : operand
  const usage = [command, name, operands, ...(lines.length > 0 ? ['[--option value ...]'] : [])]
  return [`Usage: ${usage.filter((word) => word !== '').join(' ')}`, ...verb.description, ...lines].join('\n')
}

const line = (option: string, { description }: Option) => `  ${option.padEnd(24)} ${description}`
