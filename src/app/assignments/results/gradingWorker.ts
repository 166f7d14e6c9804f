import { gradeHandIns } from '../../../assignments/grade.ts'
import { normalizeStudentId } from '../../../assignments/items.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { addToCount, appendToGroup } from '../../../engine/text/collections.ts'
import { loadScenarioDependencies } from '../../../loading/loadScenarioDependencies.ts'
import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'
import type { GradedFiles } from './gradingStore.ts'
import type { ReceivedFile } from './receivedFiles.ts'

interface GradingRequest {
  readonly assignment: LectureDocument
  readonly files: readonly ReceivedFile[]
  /** The scenario of each task with its files, by the stop's `scenario`. Objects keep their identity in one message. */
  readonly scenarios: ReadonlyMap<string | Scenario, Scenario>
}

/**
 * Grades every file, and reports how many are done. `gradeHandIns` refuses two files with one ID, but the teacher needs
 * both scores to choose. So the second files of all students are graded in a second round, and so on.
 */
export async function gradeInWorker(
  { assignment, files, scenarios }: GradingRequest,
  reportProgress: (done: number) => void,
): Promise<GradedFiles[]> {
  const rounds = new Map<number, ReceivedFile[]>()
  const counts = new Map<string, number>()
  for (const file of files) {
    const isOwn = file.ids?.assignment === assignment.id
    appendToGroup(rounds, isOwn ? addToCount(counts, normalizeStudentId(file.ids.student)) : 1, file)
  }
  const loadScenario = (source: string | Scenario) => loadScenarioDependencies(scenarios.get(source) as Scenario)
  const results: GradedFiles[] = []
  let doneBefore = 0
  for (const round of rounds.values()) {
    const onProgress = (done: number) => reportProgress(doneBefore + done)
    results.push(await gradeHandIns(assignment, round, { loadScenario, onProgress }))
    doneBefore += round.length
  }
  return results
}

serveWorkerTask(gradeInWorker)
