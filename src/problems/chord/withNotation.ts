import { type DhtNotation, writeInNotation } from '../../protocols/dht/notation.ts'
import type { SolvedProblem } from '../definition.ts'
import type { ProblemPart } from '../problem.ts'

function describeNames({ nodeNames, keyNames }: DhtNotation): string[] {
  const list = (title: string, names: Readonly<Record<string, number>> | undefined) =>
    names
      ? [
          `${title}: ${Object.entries(names)
            .map(([name, id]) => `${name} = ${id}`)
            .join(', ')}.`,
        ]
      : []
  const sentences = [...list('Nodes', nodeNames), ...list('Keys', keyNames)]
  return sentences.length === 0 ? [] : [...sentences, 'Answer with IDs.']
}

function writePart(part: ProblemPart, notation: DhtNotation): ProblemPart {
  const { input, label, explanation, diagnose } = part
  const names = (input.kind !== 'choice' && input.names) || []
  const prefix = names.includes('N') ? notation.nodePrefix : names.includes('K') ? notation.keyPrefix : undefined
  return {
    ...part,
    input: prefix && input.kind !== 'choice' ? { ...input, prefix } : input,
    label: writeInNotation(label, notation),
    explanation: writeInNotation(explanation, notation),
    diagnose(value) {
      const diagnosis = diagnose?.(value)
      return diagnosis && writeInNotation(diagnosis, notation)
    },
  }
}

/** Writes all texts of a problem in the ring's notation, and adds the names to the problem's conventions. */
export function withNotation({ notation }: { readonly notation?: DhtNotation }, problem: SolvedProblem): SolvedProblem {
  if (notation === undefined) return problem
  const { worked } = problem
  const write = (text: string) => writeInNotation(text, notation)
  const rules = [...describeNames(notation), write(problem.rules)].join(' ')
  return {
    ...problem,
    headline: write(problem.headline),
    rules,
    hints: problem.hints?.map(write),
    prompt: write(problem.prompt).replace(write(problem.rules), () => rules),
    givenText: problem.givenText && write(problem.givenText),
    worked: worked && {
      ...worked,
      headline: typeof worked.headline === 'string' ? write(worked.headline) : worked.headline,
    },
    partsTitle: write(problem.partsTitle),
    parts: problem.parts.map((part) => writePart(part, notation)),
  }
}
