import type { CliOptionSpec } from './arguments.ts'
import { cliInvocation, isInstalledPackage } from './installation.ts'
import { CLI_VERBS, type CliVerb } from './verbs.ts'

const INDENT = ' '.repeat(20)

const verbSummaries = Object.entries(CLI_VERBS).map(([name, { operand, needsOperand, description }]) => {
  const call = operand === '' || needsOperand ? `${name} ${operand}` : `${name} [${operand}]`
  return `  ${call.padEnd(INDENT.length - 2)}${description.join(`\n${INDENT}`)}`
})

export const CLI_USAGE: string = `Usage: ${cliInvocation} VERB FILE
${verbSummaries.join('\n')}

FILE is a path, - for standard input, or the name of a built-in scenario, such as chord-join-50.
VERB --help lists the options of a verb. experiment NAME --help lists the options of an experiment.${
  isInstalledPackage ? '\nWithout a verb, Clusterscope runs the verb page.' : ''
}
Exit status: 0 success; 1 an "expect" entry of the scenario failed; 2 invalid input; 3 internal error;
4 the output could not be written.`

/** Returns the output of `VERB --help`, which lists the verb's options for the given operand. */
export function formatVerbHelp(
  name: string,
  verb: CliVerb,
  operand: string | undefined,
  options: Readonly<Record<string, CliOptionSpec>>,
): string {
  const lines = [
    ...Object.entries(options).map(([option, about]) => formatOptionHelp(`--${option} ${about.default ?? 'K'}`, about)),
    ...Object.entries(verb.switches ?? {}).map(([option, about]) => formatOptionHelp(`--${option}`, about)),
  ]
  const operands = verb.needsOperand || operand === undefined ? verb.operand : operand
  const usage = [cliInvocation, name, operands, ...(lines.length > 0 ? ['[--option value ...]'] : [])]
  return [`Usage: ${usage.filter((word) => word !== '').join(' ')}`, ...verb.description, ...lines].join('\n')
}

const formatOptionHelp = (option: string, { description }: CliOptionSpec) => `  ${option.padEnd(24)} ${description}`
