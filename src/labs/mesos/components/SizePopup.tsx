import { isRemovedByMesosLeader } from '../../../protocols/mesos/leader.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  type ResourceKind,
  resourceAmount,
  resourceKindsOf,
  roundToThousandths,
} from '../../../protocols/mesos/resources.ts'
import { findTaskRunningOnAgent } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf, hasLiveMesosNodeWhere } from '../../../protocols/mesos/world.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { ClockHold } from '../../../ui/hooks/ClockHold.tsx'
import { FigureHtmlBox } from '../../../ui/marks/FigureHtmlBox.tsx'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { LAST_STEP_CURSOR } from '../../showOutcome.ts'
import { createTaskLabeler } from '../answer/narration.ts'
import { findAgentSizeSetting, listTaskSizeSettings, type SizeSetting } from '../parameters/sizeSettings.ts'
import { editMesosScenario, type MesosRun } from '../typedRun.ts'
import type { ResizeTarget } from './MesosHandles.tsx'
import styles from './SizePopup.module.css'

/** An agent or a task needs some CPU and memory, but the other resources are optional. */
const STEPPERS: Readonly<Record<ResourceKind, { label: string; step: number; min: number }>> = {
  cpus: { label: 'CPUs', step: 1, min: 0.001 },
  mem_gb: { label: 'Memory (GB)', step: 1, min: 0.001 },
  gpus: { label: 'GPUs', step: 1, min: 0 },
  net_mbps: { label: 'Network (Mb/s)', step: 100, min: 0 },
}
const MAX_STEPS = 10_000

interface SizePopupProps {
  target: ResizeTarget
  opened: MesosRun
  textScale: number
  side: 'right' | 'bottom'
  onClose(): void
}

/** The plus and minus buttons for the size of an agent or of some tasks. A change runs the scenario again. */
export function SizePopup({ target: { node, tasks, box }, opened, textScale, side, onClose }: SizePopupProps) {
  const { scenario, recording, frame, cursor, length } = opened
  const isAgent = tasks === undefined
  const settings = isAgent
    ? [findAgentSizeSetting(scenario, node) ?? []].flat()
    : listTaskSizeSettings(scenario, recording, node).filter(({ names }) => names.some((name) => tasks.includes(name)))
  // While the edited run is being recorded, the framework may not exist yet.
  const framework = frame.state(node)?.role === 'framework' ? frameworkStateOf(frame, node) : undefined
  const labelOf = framework ? createTaskLabeler(frame, node) : String
  const titleOf = ({ names }: SizeSetting) =>
    isAgent ? `Agent ${node}` : `${names.length > 1 ? 'Tasks' : 'Task'} ${formatTruncatedNameList(names.map(labelOf))}`
  const resize = (setting: SizeSetting, kind: ResourceKind, amount: number) =>
    editMesosScenario(
      isAgent ? 'the agent’s size' : 'the task’s size',
      (old) => setting.withAmount(old, kind, roundToThousandths(amount)),
      cursor > 0 && cursor >= length ? LAST_STEP_CURSOR : cursor,
    )
  // A framework still believes that a task runs after the task's agent has crashed.
  const isRunning = (task: string) =>
    !isRemovedByMesosLeader(frame, node) &&
    hasLiveMesosNodeWhere(
      frame,
      'agent',
      (agent) => findTaskRunningOnAgent(agent, { framework: node, task }) !== undefined,
    )
  const finish = (task: string) => {
    onClose()
    performAction({ do: 'finish', framework: node, task })
  }
  return (
    <Popup
      open
      onOpenChange={onClose}
      // A menu that opened the buttons returns the focus to the figure.
      onFocusOutside={(event) => event.preventDefault()}
      side={side}
      aria-label="Size"
      trigger={<FigureHtmlBox rect={box} className={styles.anchor} aria-hidden />}
    >
      <ClockHold />
      <div className={styles.sizes} style={{ zoom: textScale }}>
        {settings.length === 0 && <p>This task’s size is part of a framework’s answer.</p>}
        {settings.map((setting) => {
          const [name = '', other] = setting.names
          return (
            <div key={name} className={styles.size}>
              <b>{titleOf(setting)}</b>
              {resourceKindsOf(setting.size).map((kind) => (
                <NumberStepper
                  key={kind}
                  {...STEPPERS[kind]}
                  title={`${titleOf(setting)}: ${STEPPERS[kind].label}`}
                  value={resourceAmount(setting.size, kind)}
                  max={MAX_STEPS * STEPPERS[kind].step}
                  onChange={(amount) => resize(setting, kind, amount)}
                />
              ))}
              {other === undefined && isRunning(name) && <Button onClick={() => finish(name)}>Finish now</Button>}
            </div>
          )
        })}
      </div>
    </Popup>
  )
}
