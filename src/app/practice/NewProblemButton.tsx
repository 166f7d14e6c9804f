import { least } from 'd3-array'
import { fieldsOf } from '../../engine/text/fields.ts'
import type { ExerciseType } from '../../problems/definition.ts'
import type { PracticeProblem } from '../../problems/problem.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { navigateToPath } from '../routing/openPath.ts'
import { chooseNewProblemSeed } from './practiceStore.ts'
import { formatProblemPath } from './problemSeeds.ts'

/** Describes a problem by its case, such as "with a combiner", by each given value and by each right answer. */
function listFeatures({ headline, given, parts }: PracticeProblem): string[] {
  const wording = headline.replace(/\d+|\b\w\b/g, '')
  const values = [...Object.entries(fieldsOf(given)), ...parts.map(({ expected }, i) => [i, expected]), parts.length]
  // Another case teaches more than another number, so the wording counts three times.
  return [wording, wording, wording, ...values.map((value) => JSON.stringify(value))]
}

export function findLeastSimilarProblem(previous: PracticeProblem, candidates: readonly PracticeProblem[]) {
  const seen = new Set(listFeatures(previous))
  return least(candidates, (candidate) => listFeatures(candidate).filter((feature) => seen.has(feature)).length)
}

const MAX_CANDIDATES = 6
/** Each candidate runs a simulation. No new candidate starts after this time, so that the click is not delayed. */
const MAX_SEARCH_ms = 60

interface Props {
  readonly typeId: string
  /** The problem on the page, from which the new problem should differ. */
  readonly open?: { readonly type: ExerciseType; readonly problem: PracticeProblem }
  readonly weight?: 'solid' | 'quiet'
}

export function NewProblemButton({ typeId, open, weight = 'solid' }: Props) {
  async function openNewProblem(): Promise<void> {
    const chooseSeed = () => chooseNewProblemSeed(typeId, open?.problem.seed)
    const generate = await open?.type.load?.()
    const deadline = performance.now() + MAX_SEARCH_ms
    const candidates: PracticeProblem[] = []
    while (generate && candidates.length < MAX_CANDIDATES && performance.now() < deadline)
      candidates.push(generate(chooseSeed()))

    const chosen = open && findLeastSimilarProblem(open.problem, candidates)
    navigateToPath(formatProblemPath(typeId, chosen?.seed ?? chooseSeed()))
  }

  return (
    <Button weight={weight} onClick={() => void openNewProblem()}>
      New problem
    </Button>
  )
}
