import { isNodeUp } from '../../../engine/kernel/world.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { createAddWorkerAction, findReasonAgainstNewWorker } from '../../../protocols/mapreduce/addWorker.ts'
import type { MapReduceAction, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { SceneInput } from '../../../scene/sceneInput.ts'
import { startDrag } from '../../../store/dragStore.ts'
import { validateChallengeActions } from '../../../store/session/allowedMoves.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import type { DragBehaviorFactory } from '../../../ui/stage/drag/dragBehavior.ts'
import { listWorkerNames } from '../model/jobViewModel.ts'
import type { buildJobScene } from '../scene.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { createMapTaskDrag, type WorkerTarget } from './mapTaskDrag.tsx'
import { idOfMapTask, type MovableMapTasks } from './movableTasks.ts'
import { splitAtEndOfJob, withMapTaskInOwnJob } from './ownJob.ts'
import { withMapTaskOnWorker } from './placeMapTask.ts'

type JobScene = ReturnType<typeof buildJobScene>
type PageInput = Pick<SceneInput, 'canEdit' | 'canBuild' | 'taskSubjects'>

/** Returns the gestures that the page and the run allow at the current step. */
export function findAllowedJobGestures(opened: MapReduceRun, { canEdit, canBuild, taskSubjects }: PageInput) {
  const addWorker = createAddWorkerAction(opened.frame)
  const canAddWorker =
    canEdit &&
    findReasonAgainstNewWorker(addWorker, opened.frame) === undefined &&
    validateChallengeActions(opened, [addWorker]).length === 0
  // A placement is a setting, and the settings of a challenge or a task are fixed.
  const canPlace = canEdit && opened.scenario.goal === undefined && taskSubjects === undefined
  const movable: MovableMapTasks | undefined = canPlace ? (canBuild ? 'all' : 'waiting') : undefined
  return { canAddWorker, movable }
}

function listWorkerTargets({ frame }: MapReduceRun, { columns, machines, rows }: JobScene): WorkerTarget[] {
  const drawn = [
    ...(columns?.workers ?? []),
    ...(columns?.chips ?? []).map(({ address, x, y, width, height }) => ({
      worker: address,
      box: { x, y, width, height },
    })),
    ...(machines?.cards ?? []).map(({ machine, box }) => ({ worker: machine.name, box })),
    ...(rows?.cards ?? []).map(({ name, box }) => ({ worker: name, box })),
  ]
  return listWorkerNames(frame)
    .filter((name) => isNodeUp(frame, name))
    .flatMap((name) => drawn.filter(({ worker }) => worker === name))
}

/** The result must keep its identity during a drag, because the trial runs are cached by it. */
const scenarioForNewRun = cacheByIdentity(
  (opened: MapReduceRun) => splitAtEndOfJob(scenarioOfCurrentBranch(opened), opened.recording).job,
)

/** Returns the parts of `StageFigure` with which the user selects and places the movable map tasks of a scene. */
export function createPlacementGestures(opened: MapReduceRun, scene: JobScene, canBuild: boolean) {
  const targets = listWorkerTargets(opened, scene)
  const tasks = targets.length > 0 ? ((scene.columns ?? scene.rows ?? scene.machines)?.movableTasks ?? []) : []
  const findTask = (id: unknown) => tasks.find((task) => idOfMapTask(task) === id)
  const getDragBehavior: DragBehaviorFactory = (item) => {
    const task = 'grip' in item ? findTask(item.grip) : undefined
    if (task === undefined) return undefined
    return createMapTaskDrag({
      task,
      targets,
      scenario: canBuild ? scenarioForNewRun(opened) : scenarioOfCurrentBranch(opened),
      figureWidth: scene.space.width,
      onPlace: ({ placement: { worker }, step }) =>
        editScenario<MapReduceConfig, MapReduceAction>(
          'the worker of a map task',
          (old) =>
            canBuild
              ? withMapTaskInOwnJob(old, opened.recording, { task, worker })
              : withMapTaskOnWorker(old, { task, worker }),
          step,
        ),
    })
  }
  const menuOf = (id: string): MenuItem[] => {
    const task = findTask(id)
    if (task === undefined) return []
    const hint = 'Choose a worker, and compare it with the master’s choice'
    return [{ label: `Place map task ${task}`, hint, isPrimary: true, run: () => startDrag({ grip: id }) }]
  }
  return { ids: tasks.map(idOfMapTask), menuOf, getDragBehavior }
}
