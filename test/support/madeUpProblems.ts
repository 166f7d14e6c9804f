import type { ProblemPart, ProblemType } from '../../src/problems/problem.ts'

/** Text with the special characters of XML, HTML and Moodle's cloze gaps. */
export const AWKWARD_TEXT = `=<b>a</b> ]]> & "c" ~ #d {e} \\ ≤ 节`

const part = (input, expected): ProblemPart => ({
  label: `Label ${AWKWARD_TEXT}`,
  input,
  expected,
  working: AWKWARD_TEXT,
  explanation: `Reason ${AWKWARD_TEXT}`,
  at: 'end',
})

/** A problem type that has only `variety` different problems, all with the same parts. */
export function createMadeUpType(id: string, parts: readonly ProblemPart[], variety = 1000): ProblemType {
  const generate = (seed: number) => ({
    type: id,
    seed,
    headline: 'Headline',
    rules: 'Rules',
    prompt: `Prompt ${Math.floor(seed / 2) % variety} ${AWKWARD_TEXT}`,
    given: {},
    answer: {},
    scenario: {},
    partsTitle: AWKWARD_TEXT,
    parts,
    draw: (submitted) => ({
      width: 100,
      height: 50,
      description: AWKWARD_TEXT,
      shapes: [{ kind: 'text' as const, x: 0, y: 0, text: submitted ? 'Solution' : AWKWARD_TEXT }],
    }),
  })
  return { id, topic: 'A/B', title: `${id} <&>`, load: async () => generate }
}

const number = part({ kind: 'number' }, 0.5)
const choice = part({ kind: 'choice', options: [AWKWARD_TEXT, `right ${AWKWARD_TEXT}`] }, `right ${AWKWARD_TEXT}`)
const list = part({ kind: 'list' }, [42, 8, 14])

/** Covers the kinds of parts, and their combinations, that the real types may lack. */
export const MADE_UP_TYPES: readonly ProblemType[] = [
  createMadeUpType('one-number', [number]),
  createMadeUpType('one-choice', [choice]),
  createMadeUpType('one-list', [list]),
  createMadeUpType('mixed', [list, part({ kind: 'set' }, [10, 9]), part({ kind: 'set' }, []), choice, number]),
]
