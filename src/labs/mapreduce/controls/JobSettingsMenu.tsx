import { Suspense } from 'react'
import { MAPREDUCE_LIMITS, type MapReduceConfig, workerConfigsOf } from '../../../protocols/mapreduce/config.ts'
import { prerecordedJobOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { createConfigInputPropsFactory } from '../../../store/session/editConfig.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { LabeledCheckbox } from '../../../ui/controls/LabeledCheckbox.tsx'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { explainWhyRecordedJobIsFixed } from '../recorded/PrerecordedJobCommandsPopup.tsx'
import { editMapReduceConfig } from '../typedRun.ts'
import styles from './Menus.module.css'

const JobSystemFields = lazyComponent(async () => (await import('./JobSystemFields.tsx')).JobSystemFields)

/** A popup with the job's settings. Every change reruns the job immediately. */
export function JobSettingsMenu({ config }: { config: MapReduceConfig }) {
  const edit = editMapReduceConfig
  const recorded = prerecordedJobOf(config)
  const bind = createConfigInputPropsFactory(config)
  const combiner = (
    <LabeledCheckbox
      className={styles.check}
      label="Use a combiner"
      checked={config.combiner}
      disabled={recorded !== undefined}
      onChange={(isChecked) => edit('combiner', { combiner: isChecked })}
    />
  )
  const menu = (
    <Popup trigger={<Button>Job settings…</Button>} side="bottom" aria-label="Job settings">
      <div className={styles.form}>
        {recorded ? (
          <>
            <p className={styles.hint}>{explainWhyRecordedJobIsFixed(recorded)}</p>
            {combiner}
          </>
        ) : (
          <Suspense>
            <JobSystemFields config={config} />
          </Suspense>
        )}
        <LabeledCheckbox
          className={styles.check}
          label="Start backup tasks for stragglers"
          checked={config.speculative}
          onChange={(isChecked) => edit('backups', { speculative: isChecked })}
        />
        <NumberStepper
          label="Start reducers at (% of maps done)"
          title="The percentage of map tasks that must finish before the reducers start to fetch"
          value={Math.round(config.slowstart * 100)}
          min={0}
          max={100}
          step={25}
          onChange={(percent) => edit('slowstart', { slowstart: percent / 100 })}
        />
        <NumberStepper
          label="Slots per worker"
          title="The number of map tasks, and of reducers, that a worker can run at once"
          value={Math.max(...workerConfigsOf(config).map(({ slots }) => slots))}
          min={1}
          max={MAPREDUCE_LIMITS.slots}
          onChange={(slots) => edit('slots', { slots })}
        />
        <NumberStepper
          label="Replicas per block"
          title="The number of datanodes that store each block"
          {...bind('replication', 'replicas')}
          max={10}
        />
        <NumberStepper
          label="Heartbeat interval (s)"
          title="How often the master pings each worker to check that it is alive"
          {...bind('heartbeat_s', 'heartbeat')}
          max={60}
        />
      </div>
    </Popup>
  )
  return <SecondarySettings except={combiner}>{menu}</SecondarySettings>
}
