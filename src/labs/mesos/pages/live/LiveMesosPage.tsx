import { createArray } from '../../../../engine/text/collections.ts'
import type { LiveMesosFigureState } from '../../../../page-models/live/systems/LiveMesos.ts'
import { liveMesosTopic, pickLiveMesosTopic } from '../../../../page-models/live/topics/mesos.ts'
import { usePermissions } from '../../../../ui/page/usePermissions.ts'
import type { LabPageProps } from '../../../lab.ts'
import { LiveLegend } from '../../../live/LiveControls.tsx'
import { LiveNodeRows } from '../../../live/LiveNodes.tsx'
import { type LiveFigureProps, LivePage } from '../../../live/LivePage.tsx'
import { formatResourcesInWords } from '../../text.ts'
import styles from './LiveMesosPage.module.css'

type Props = LiveFigureProps<LiveMesosFigureState>

const FRAMEWORK_CLASSES = { Hadoop: styles.hadoop, Pregel: styles.pregel }
const DOMINANT_RESOURCES = { Hadoop: 'CPUs', Pregel: 'memory' }
const OFFER_RULES = ['asks Hadoop first', 'follows DRF', 'asks Pregel first']
const MAX_DRAWN_WAITING_TASKS = 32

const CONCLUSION =
  'You met all goals. Mesos offers only free resources. Short tasks free them often, but very short tasks leave CPUs waiting for offers.'
const LARGE_TASK_ENDING = {
  conclusion: '*You met all goals*, and both frameworks run. The cost is that saved-up CPUs are idle.',
  explanation: 'Short tasks free CPUs, the minimum size saves them up, and DRF gives both frameworks a share.',
}
/** “Pregel first” can pass even the long test, although rarely. */
const LUCKY_EXPLANATION =
  'Hadoop was lucky. With “Pregel first”, it can still lose all its CPUs. Only DRF protects its share.'

export function LiveMesosPage(props: LabPageProps) {
  const topic = pickLiveMesosTopic(props.urlState)
  const ending = topic === liveMesosTopic ? { conclusion: CONCLUSION } : LARGE_TASK_ENDING
  const luck = props.urlState.split('&').includes('rule=2') && { explanation: LUCKY_EXPLANATION }
  return (
    <LivePage
      key={topic.id}
      {...props}
      {...ending}
      {...luck}
      topic={topic}
      needsNoFailures
      Figure={Cluster}
      Legend={Tasks}
    />
  )
}

function Tasks({ snapshot: { figure } }: Props) {
  return (
    <div className={styles.legend}>
      <LiveLegend
        items={[
          [styles.hadoop, `Hadoop: ${formatResourcesInWords(figure.taskSizes.Hadoop)}`],
          [styles.pregel, `Pregel: ${formatResourcesInWords(figure.taskSizes.Pregel)}`],
          [styles.free, 'Free CPU'],
        ]}
      />
    </div>
  )
}

function Cluster({ snapshot: { nodes, figure, settings }, incidentLabel }: Props) {
  const { canExplore } = usePermissions()
  const { large, minimum = 1, rule = 1 } = settings
  const queues = (['Hadoop', 'Pregel'] as const).map((name) => (
    <div key={name} className={styles.queue}>
      <p>
        <b>{name}</b> {figure.waitingTasks[name]} waiting
      </p>
      {!large && (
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
        <b>Master</b> {OFFER_RULES[rule]}, but stops no task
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
      {!large && 'Box: a CPU. '}Dark: time left. ✓ accepted, ✕ declined. {canExplore && incidentLabel}
    </div>
  )
  return (
    <LiveNodeRows nodes={nodes} header={header} footer={footer}>
      {({ id, condition }) => (
        <div className={styles.cpus}>
          {createArray(figure.cpusPerAgent, (cpu) => {
            const task = figure.tasks.find((other) => other.agent === id && other.cpu === cpu)
            const isBlocked = figure.waitingTasks.Pregel > 0 && figure.shortOfMemory.includes(id)
            const freeCpus = figure.cpusPerAgent - figure.tasks.filter(({ agent }) => agent === id).length
            if (condition === 'down') return <div key={cpu} className={styles.down} />
            if (task === undefined)
              return (
                <div key={cpu} className={styles.free}>
                  {freeCpus < minimum ? 'saved up' : isBlocked && 'memory full'}
                </div>
              )
            const { framework, started_s, ends_s } = task
            const { cpus } = figure.taskSizes[framework]
            // An agent fits only one task with several CPUs. It is drawn as one block, in the place of its first CPU.
            if (cpus > 1 && task !== figure.tasks.find((other) => other.agent === id && other.framework === framework))
              return null
            const remaining = Math.max(0, ends_s - figure.now_s) / (ends_s - started_s)
            return (
              <div
                key={`${cpu} ${started_s}`}
                className={FRAMEWORK_CLASSES[framework]}
                style={{ gridColumn: `span ${cpus}` }}
              >
                <i style={{ scale: `${remaining} 1` }} />
                {framework === 'Pregel' && <span>{cpus > 1 ? `${framework}: ${cpus} CPUs` : framework}</span>}
              </div>
            )
          })}
        </div>
      )}
    </LiveNodeRows>
  )
}
