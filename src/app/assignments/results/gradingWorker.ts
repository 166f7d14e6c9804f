import { gradeAnswers } from '../../../assignments/grade.ts'
import type { ItemGrade } from '../../../assignments/grades.ts'
import type { HandIn } from '../../../engine/lecture/handIn.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { loadScenarioDependencies } from '../../../loading/loadScenarioDependencies.ts'
import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'

interface GradingRequest {
  readonly assignment: LectureDocument
  readonly handIns: readonly HandIn[]
  /** The scenario of each task with its files, by the stop's `scenario`. Objects keep their identity in one message. */
  readonly scenarios: ReadonlyMap<string | Scenario, Scenario>
}

/** Grades every hand-in, and reports how many are done. */
export function gradeInWorker(
  { assignment, handIns, scenarios }: GradingRequest,
  reportProgress: (done: number) => void,
): Promise<ItemGrade[][]> {
  const loadScenario = (source: string | Scenario) => loadScenarioDependencies(scenarios.get(source) as Scenario)
  return gradeAnswers(assignment, handIns, { loadScenario, onProgress: (done) => reportProgress(done) })
}

serveWorkerTask(gradeInWorker)
