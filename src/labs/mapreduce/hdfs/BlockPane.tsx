import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { blockLeaseHolder } from '../../../protocols/mapreduce/hdfs/replicas.ts'
import type { NamenodeState } from '../../../protocols/mapreduce/hdfs/state.ts'
import { type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { useSession } from '../../../store/session.ts'
import { useView } from '../../../store/view.ts'
import { ValueDiff } from '../../../ui/Diff.tsx'
import shared from '../../../ui/Inspector.module.css'
import { InspectorField, NodeInspector } from '../../../ui/Inspector.tsx'
import { NodeChip } from '../../../ui/NodeId.tsx'
import { counted } from '../words.ts'
import styles from './BlockPane.module.css'
import { BlockWhy } from './BlockWhy.tsx'
import { menuOf } from './menu.ts'
import { type BlockPicture, type HdfsPicture, hdfsPictureOf } from './picture/picture.ts'
import { reasonsOfCopies } from './picture/reasons.ts'
import { datanodeWords } from './words.ts'

/**
 * Shows the replicas of the selected block, or of the block in the current event, and explains where its next replica
 * goes. If a node is selected, shows that node instead.
 */
export function BlockPane() {
  const opened = useSession((session) => session.opened)
  const chosen = useView((view) => view.selected)
  if (opened === undefined) return null
  const world = opened.frame as World<MapReduceState>
  const config = opened.scenario.config as MapReduceConfig
  const picture = hdfsPictureOf(opened.frame, config)
  const blocks = picture.files.flatMap((file) => file.blocks)
  const onDisks = (id: unknown) =>
    picture.racks.flatMap(({ datanodes }) =>
      datanodes.filter((one) => one.blocks.some((block) => block.id === id)).map(({ name }) => name),
    )
  const id = [chosen, picture.block, picture.lacking[0]?.block].find(
    (one) => blocks.some((block) => block.id === one) || onDisks(one).length > 0,
  )
  const block = blocks.find((one) => one.id === id)
  if (chosen !== undefined && world.status(chosen) !== undefined) {
    return (
      <NodeInspector
        address={chosen}
        tone={world.status(chosen) === 'up' ? 'plain' : 'down'}
        statusText={datanodeWords(String(chosen), world, picture)}
        actions={menuOf(String(chosen), world, picture)}
      />
    )
  }
  return (
    <section className={`${shared.pane} ${styles.pane}`} aria-label="Block">
      {block === undefined ? (
        <p className={shared.hint}>
          {id === undefined
            ? 'Select a block to see where its replicas are and why they were placed there.'
            : `${id} belongs to no file. It stays on ${onDisks(id).join(', ')} until garbage collection deletes it.`}
        </p>
      ) : (
        <Block
          block={block}
          reasons={reasonsOfCopies(opened.frame, block.id, config)}
          picture={picture}
          namenode={world.state(NAMENODE) as NamenodeState}
        />
      )}
    </section>
  )
}

const TONES = { live: 'plain', dead: 'down', coming: 'joining' } as const

function Block({
  block,
  reasons,
  picture,
  namenode,
}: {
  block: BlockPicture
  /** The reason why each datanode was chosen for a replica, by datanode name. */
  reasons: ReadonlyMap<string, string>
  picture: HdfsPicture
  namenode: NamenodeState
}) {
  const { id, file, bytes, locations } = block
  const live = locations.filter(({ status }) => status === 'live').length
  const isOnNone = locations.length === 0
  const primary = blockLeaseHolder(namenode, id)
  const isComing = locations.some(({ status }) => status === 'coming') && bytes !== undefined
  return (
    <>
      <header className={styles.head}>
        <svg width="22" height="22" viewBox="0 0 26 26" aria-hidden="true">
          <path d="M2 2h15l7 7v15h-22z" />
        </svg>
        <h2>Block {id}</h2>
        <span>
          {file}
          {bytes !== undefined && `, ${counted(bytes, 'byte')}`}
        </span>
      </header>
      <dl className={shared.fields}>
        <InspectorField title="Replicas" name="copies">
          {isComing ? <ValueDiff before={live} after={live + 1} /> : <b>{live}</b>}
          <span className={styles.wanted}>
            of {picture.targetReplicas}
            {isComing && ', once copied'}
          </span>
        </InspectorField>
        <InspectorField title="Locations" name="places" wraps>
          {locations.map(({ datanode, status }) => (
            <span key={datanode} className={styles.place} data-copy={datanode}>
              <NodeChip address={datanode} tone={TONES[status]} />
              {status !== 'dead' && reasons.get(datanode)}
            </span>
          ))}
          {isOnNone && <span className={styles.wanted}>none yet</span>}
        </InspectorField>
        {primary !== undefined && (
          <InspectorField
            title="Primary"
            name="primary"
            hint="The primary is the replica that holds the lease. It decides the order of appends to this block."
          >
            <NodeChip address={primary} />
          </InspectorField>
        )}
      </dl>
      <BlockWhy block={id} picture={picture} namenode={namenode} />
    </>
  )
}
