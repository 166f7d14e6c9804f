import type { AssignmentItem } from '../../assignments/items.ts'
import { loadTaskSetup, type TaskSetup } from '../../assignments/taskSetup.ts'
import { cacheByIdentity, getOrCompute } from '../../protocols/collections.ts'
import { loadScenarioOfLectureStop } from '../lecture/loadScenarioOfLectureStop.ts'

const getSetupsOfStop = cacheByIdentity(() => new Map<string, Promise<TaskSetup>>())

/** Loads a task's setup once, because loading simulates the task's run. */
export const getTaskSetup = (item: AssignmentItem<'task'>): Promise<TaskSetup> =>
  getOrCompute(getSetupsOfStop(item.stop), item.id, () =>
    loadTaskSetup(item, { loadScenario: loadScenarioOfLectureStop }),
  )
