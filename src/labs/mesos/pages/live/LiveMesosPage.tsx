import { createArray } from '../../../../engine/text/collections.ts'
import type { LiveMesosFigureState } from '../../../../page-models/live/systems/LiveMesos.ts'
import { liveMesosTopic } from '../../../../page-models/live/topics/mesos.ts'
import { useIsStudying } from '../../../../store/presentedStop.ts'
import type { LabPageProps } from '../../../lab.ts'
import { LiveLegend } from '../../../live/LiveControls.tsx'
import { LiveNodeRows } from '../../../live/LiveNodes.tsx'
import { type LiveFigureProps, LivePage } from '../../../live/LivePage.tsx'
import styles from './LiveMesosPage.module.css'

type Props = LiveFigureProps<LiveMesosFigureState>

const FRAMEWORK_CLASSES = { Hadoop: styles.hadoop, Spark: styles.spark }
const DOMINANT_RESOURCES = { Hadoop: 'CPUs', Spark: 'memory' }
const MAX_DRAWN_WAITING_TASKS = 32

/** A chapter shows only the sliders and gauges that its goals need, and runs faster so that a change shows soon. */
const CHAPTER_TOPIC = {
  ...liveMesosTopic,
  speed: 2 * liveMesosTopic.speed,
  sliders: liveMesosTopic.sliders.filter(({ isSwitch }) => !isSwitch),
  gauges: liveMesosTopic.gauges.filter(({ name }) => liveMesosTopic.goals.some(({ limits = {} }) => name in limits)),
}

const CONCLUSION =
  'You met all goals. Mesos offers only free resources. Short tasks free them often, but very short tasks leave CPUs waiting for offers.'

export function LiveMesosPage(props: LabPageProps) {
  const topic = useIsStudying() ? CHAPTER_TOPIC : liveMesosTopic
  return <LivePage {...props} topic={topic} conclusion={CONCLUSION} needsNoFailures Figure={Cluster} Legend={Tasks} />
}

function Tasks() {
  return (
    <LiveLegend
      items={[
        [styles.hadoop, 'Hadoop task: 1 CPU, 1 GB'],
        [styles.spark, 'Spark task: 1 CPU, 3 GB'],
        [styles.free, 'Free CPU'],
      ]}
    />
  )
}

function Cluster({ snapshot: { nodes, figure }, incidentLabel }: Props) {
  // The shares converge only during a burst of Spark jobs, which a chapter leaves out.
  const isStudying = useIsStudying()
  const queues = (['Hadoop', 'Spark'] as const).map((name) => (
    <div key={name} className={styles.queue}>
      <p>
        <b>{name}</b> {figure.waitingTasks[name]} waiting
      </p>
      {!isStudying && (
        <p
          className={`${FRAMEWORK_CLASSES[name]} ${styles.share}`}
          style={{ backgroundSize: `${100 * figure.dominantShares[name]}%` }}
        >
          {Math.round(100 * figure.dominantShares[name])}% of {DOMINANT_RESOURCES[name]}
        </p>
      )}
      <div className={styles.waiting}>
        {createArray(Math.min(figure.waitingTasks[name], MAX_DRAWN_WAITING_TASKS), (i) => (
          <i key={i} className={FRAMEWORK_CLASSES[name]} />
        ))}
      </div>
    </div>
  ))
  const header = (
    <div className={styles.schedulers}>
      {queues}
      <p className={styles.master}>
        <b>Master</b> offers free CPUs by DRF, but stops no task
        <span className={styles.offers}>
          Latest offers
          {figure.offers.map(({ framework, isAccepted }, i) => (
            <i key={i} className={FRAMEWORK_CLASSES[framework]}>
              {isAccepted ? '✓' : '✕'}
            </i>
          ))}
        </span>
      </p>
    </div>
  )
  const footer = (
    <div className={styles.caption}>
      Box: a CPU. Dark: time left. ✓ accepted, ✕ declined. {!isStudying && incidentLabel}
    </div>
  )
  return (
    <LiveNodeRows nodes={nodes} header={header} footer={footer}>
      {({ id, condition }) => (
        <div className={styles.cpus}>
          {createArray(figure.cpusPerAgent, (cpu) => {
            const task = figure.tasks.find((other) => other.agent === id && other.cpu === cpu)
            const isBlocked = figure.waitingTasks.Spark > 0 && figure.shortOfMemory.includes(id)
            if (condition === 'down') return <div key={cpu} className={styles.down} />
            if (task === undefined)
              return (
                <div key={cpu} className={styles.free}>
                  {isBlocked && 'memory full'}
                </div>
              )
            const { framework, started_s, ends_s } = task
            const remaining = Math.max(0, ends_s - figure.now_s) / (ends_s - started_s)
            return (
              <div key={`${cpu} ${started_s}`} className={FRAMEWORK_CLASSES[framework]}>
                <i style={{ scale: `${remaining} 1` }} />
                {framework === 'Spark' && <span>{framework}</span>}
              </div>
            )
          })}
        </div>
      )}
    </LiveNodeRows>
  )
}
