import type { LectureStopWithOptionalId } from '../../../engine/lecture/lectureIds.ts'
import type { OwnProblem } from '../../../engine/lecture/ownProblem.ts'
import type { ExerciseType, ProblemFieldTexts, SolvedProblem } from '../../../problems/definition.ts'
import { loadOwnValuesForm } from '../../../problems/ownValuesForm.ts'
import { locateProblemType, nameOwnValuesPage } from '../../../problems/ownValuesPages.ts'
import { analyzeKeyStepOfLabPage } from '../../lecture/editor/analyzeLectureStop.ts'
import { narrationToHeadline } from '../../lecture/editor/model/headlineMarkup.ts'
import { createOwnRunStop } from '../../lecture/editor/ownRunStop.ts'
import { describeAnswer } from '../own-values/OwnValuesAnswer.tsx'
import { parseProblemHeadline } from '../parseProblemHeadline.ts'
import type { ProblemUse } from './ownProblemDraft.ts'

export interface ProblemToAdd {
  readonly use: ProblemUse
  readonly type: ExerciseType
  readonly own: OwnProblem
  readonly problem: SolvedProblem
}

/** Throws an error with a message for the user. */
export async function createStopOfProblem({
  use,
  type,
  own,
  problem,
}: ProblemToAdd): Promise<LectureStopWithOptionalId> {
  const { id, title } = type
  switch (use) {
    case 'question':
      return {
        kind: 'practice',
        title,
        practice: id,
        beats: [{ kind: 'problem', at: '', claim: title, check: [], own_problem: own }],
      }
    case 'solution':
      return createSolutionStop(type, own.values, problem)
    case 'run':
      if (problem.scenario === undefined) throw new Error('These values have no run. Add the solution instead.')
      return createOwnRunStop(problem.scenario)
  }
}

async function createSolutionStop(
  { id, title }: ExerciseType,
  typed: ProblemFieldTexts,
  problem: SolvedProblem,
): Promise<LectureStopWithOptionalId> {
  const { page, question } = locateProblemType(id)
  const at = (await loadOwnValuesForm(page)).codec.format({ question, typed, isTrying: false })
  const { proposedChecks: check } = await analyzeKeyStepOfLabPage(nameOwnValuesPage(page), at)
  // Only a run has nodes, so a page would show the brackets around a node's name.
  const claim = narrationToHeadline(parseProblemHeadline(describeAnswer(problem)))
  return {
    kind: 'page',
    title: `${title}: solution`,
    page: nameOwnValuesPage(page),
    beats: [{ kind: 'plain', at, claim, check }],
  }
}
