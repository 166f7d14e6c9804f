import { useEffect } from 'react'
import { LOAD_BALANCER_NODE, WEB_SERVER_NODES } from '../../../protocols/tiers/names.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import { useDisplayedRunId } from '../../../ui/page/useDisplayedRunId.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { createLoadTestConfigs } from '../load-test/loadTestConfigs.ts'
import { startLoadTests, stopLoadTests } from '../load-test/loadTestStore.ts'
import { buildWebTiersNodeMenu } from '../nodeActions.ts'
import { buildWebTiersScene, type WebTiersScene } from '../scene.ts'
import { WEB_TIERS_TOGGLES } from '../toggles.ts'
import { useWebTiersRun, type WebTiersRun } from '../typedRun.ts'
import styles from './figure.module.css'
import { EnlargedLatencyDistribution, LoadTestLatencyDistribution } from './LatencyDistribution.tsx'
import { ReplyTimeBars } from './ReplyTimeBars.tsx'
import { ShardCacheIndicators } from './ShardCacheIndicators.tsx'
import { WebTiersActionBar } from './WebTiersActionBar.tsx'
import { WebTiersNodeShapes } from './WebTiersNodeShapes.tsx'
import { WebTiersTableView } from './WebTiersTableView.tsx'

/** Draws the tiers with one request in progress, and the results of a load test with thousands of requests. */
export function WebTiersStage() {
  const run = useWebTiersRun()
  return run && <Stage run={run} />
}

function Stage({ run }: { run: WebTiersRun }) {
  const [frame, moment] = useOutcomeMoment(run)
  const stage = useStage(WEB_TIERS_TOGGLES)
  const input = useSceneInput(run, stage, frame)
  const scene = useScene(stage, buildWebTiersScene, input)
  const slot = useDisplayedRunId()
  const loadTests = JSON.stringify(createLoadTestConfigs(run.scenario, frame))
  useEffect(() => {
    startLoadTests(slot, JSON.parse(loadTests))
    return () => stopLoadTests(slot)
  }, [loadTests, slot])
  useEffect(() => () => stopLoadTests('published'), [])
  return (
    <StageFigure
      stage={stage}
      space={scene.space}
      label={`The first and second tier of a cloud service, with ${frame.addresses.length} nodes`}
      ids={frame.addresses}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(name) => buildWebTiersNodeMenu(name, run.frame)}
      moment={moment}
      staticShapes={
        <g className={styles.figure} data-key-object>
          {input.toggles.histogram ? (
            <EnlargedLatencyDistribution {...scene} />
          ) : (
            <>
              <TiersHeadings {...scene} />
              {!scene.layout.isTiny && <ShardCacheIndicators {...scene} />}
              <WebTiersNodeShapes {...scene} />
              <ReplyTimeBars {...scene} />
              <LoadTestLatencyDistribution {...scene} hasDots={input.toggles.crowd} />
            </>
          )}
        </g>
      }
      messages={input.toggles.histogram ? [] : scene.messages}
      tableView={<WebTiersTableView model={scene.model} />}
      actions={<WebTiersActionBar config={input.config} />}
    />
  )
}

/** Draws the labels of the columns and the two tiers. */
function TiersHeadings({ layout, model }: WebTiersScene) {
  const { x, border, nodeBoxes, isNarrow, isTiny, hasRowLabels } = layout
  return (
    <>
      <g fontWeight={600} transform="translate(0 12)">
        <text>Users</text>
        {!isNarrow && (
          <text x={nodeBoxes.get(LOAD_BALANCER_NODE)?.x} textAnchor="middle">
            Balancer
          </text>
        )}
        <text x={nodeBoxes.get(WEB_SERVER_NODES[0])?.x} textAnchor="middle">
          {isNarrow || x.shards < 300 ? 'Web' : 'Web servers'}
        </text>
        <text x={x.caches - 7} textAnchor="end">
          {hasRowLabels ? 'Shards' : `${model.config.shards} shards`}
        </text>
        {!isTiny && <text x={x.caches + 4}>Caches</text>}
        {!isNarrow && hasRowLabels && (
          <text x={x.shaft - 8} textAnchor="end">
            Reads
          </text>
        )}
      </g>
      <path {...paintLine('faint')} strokeDasharray="2 4" d={`M0 ${border}H${x.shaft + 12}`} />
      <text y={border - 7}>First tier{!isNarrow && ': in memory'}</text>
      <text y={border + 16}>Second tier{!isNarrow && ': on disk'}</text>
    </>
  )
}
