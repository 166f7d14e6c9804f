import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { FigureAddButton } from '../../../ui/marks/FigureAddButton.tsx'
import type { MesosAddButtonBoxes } from '../layout/addButtons.ts'
import {
  canAddMesosFramework,
  createAddAgentAction,
  createAddFrameworkAction,
  createAddOwnFrameworkAction,
  createAddTaskAction,
} from '../model/additions.ts'
import { acceptsMesosActions, findUserControlledFramework } from '../model/participants.ts'

interface MesosAddButtonsProps {
  boxes: MesosAddButtonBoxes
  world: MesosWorld
  canBuild: boolean
}

export function MesosAddButtons({ boxes, world, canBuild }: MesosAddButtonsProps) {
  const { agent, framework, ownFramework, tasks } = boxes
  return (
    <>
      {agent && (
        <FigureAddButton
          box={agent}
          label="Add an agent"
          text="Agent"
          onClick={() => performAction(createAddAgentAction(world))}
        />
      )}
      {[...tasks].map(
        ([name, box]) =>
          acceptsMesosActions(world, name) && (
            <FigureAddButton
              key={name}
              box={box}
              label={`Add a task to ${name}`}
              text="Task"
              onClick={() => performAction(createAddTaskAction(world, name, canBuild))}
            />
          ),
      )}
      {framework && canAddMesosFramework(world) && (
        <FigureAddButton
          box={framework}
          label="Add a framework"
          text={canBuild ? 'Framework' : undefined}
          onClick={() => performAction(createAddFrameworkAction(world, canBuild))}
        />
      )}
      {ownFramework && canAddMesosFramework(world) && findUserControlledFramework(world) === undefined && (
        <FigureAddButton
          box={ownFramework}
          label="Add your framework, with a task to drag"
          text="Your framework"
          onClick={() => performAction(createAddOwnFrameworkAction(world))}
        />
      )}
    </>
  )
}
