import { STANDBY_FILE, simulateStandby, standbyUrlCodec } from '../../../page-models/hdfs/standby.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { LabeledCheckbox } from '../../../ui/controls/LabeledCheckbox.tsx'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { CalculatorPage } from '../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../ui/page/usePageState.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { useScreenToggles } from '../../../ui/page/useScreenToggles.ts'
import { DataTable } from '../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../lab.ts'
import styles from './StandbyFigure.module.css'
import { StandbyFigure } from './StandbyFigure.tsx'

const SOURCES = [
  ['log', 'Replay'],
  ['reports', 'Block reports'],
] as const

const RESULTS = {
  succeeds: `can read ${STANDBY_FILE}`,
  waits: 'must wait for block locations',
  notFound: `cannot find ${STANDBY_FILE}`,
}

export function drawStandbyThumbnail(urlState: string, size: ElementSize) {
  const [model, full] = [simulateStandby(standbyUrlCodec.read(urlState)), { width: 900, height: 480 }]
  return (
    <svg {...size} viewBox={`0 0 ${full.width} ${full.height}`} aria-hidden="true">
      <StandbyFigure model={model} result={RESULTS[model.read]} size={full} />
    </svg>
  )
}

/** Shows which part of its table a standby namenode gets from the edit log, and which from block reports. */
export function StandbyPage(props: LabPageProps) {
  const [settings, update] = usePageState(props, standbyUrlCodec)
  const { canExplore } = usePermissions()
  const { controls: hasSwitches = canExplore, editLog: showsEditLog } = useScreenToggles()
  const model = simulateStandby(settings)
  const result = model.newBlock ? `adds ${model.newBlock} to ${STANDBY_FILE}` : RESULTS[model.read]
  const [action, phase] =
    settings.phase === 'before'
      ? (['Destroy the active namenode', 'failover'] as const)
      : model.hasReports
        ? (['Undo the failure', 'before'] as const)
        : (['Wait for block reports', 'later'] as const)
  const switches = SOURCES.map(([name, label]) => (
    <LabeledCheckbox
      key={name}
      className={`${styles.switch} ${styles[name]}`}
      label={label}
      checked={settings[name] === 'on'}
      // A source that is added after the failure would come too late.
      onChange={(isOn) => update({ [name]: isOn ? 'on' : 'off', phase: 'before', edit: 'done' })}
    />
  ))
  return (
    <CalculatorPage
      title="The standby namenode"
      sentence={`${model.hasFailed ? 'The standby has taken over' : 'The active namenode answers all requests'}. *The client ${result}*.`}
      tools={
        <Button
          weight={phase === 'before' ? 'plain' : 'solid'}
          onClick={() => update({ phase, edit: 'done' })}
          data-tall-task="medium"
        >
          {action}
        </Button>
      }
      figure={(size) => (
        <StandbyFigure {...{ model, result, size, showsEditLog }} switches={hasSwitches ? switches : undefined} />
      )}
      table={
        <>
          {switches}
          <DataTable
            caption="The standby’s table"
            titles={['Block', 'File', 'Datanodes']}
            rows={model.standby.map(({ id, file, locations }) => [
              id,
              file ?? 'unknown',
              locations.join(', ') || 'unknown',
            ])}
          />
        </>
      }
    />
  )
}
