import { COMBINED_SYSTEMS_LAYERS, type CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { ringIdOfMachineOrWord } from '../../../protocols/stack/parts.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { type CombinedSystemsLayout, GAP_BESIDE_MACHINE_COLUMNS } from '../layout/stackLayout.ts'
import { getCrashEffectsOnLayers } from '../model/crashEffects.ts'
import type { KeyValueStoreRequest } from '../model/currentActivity.ts'
import { MASTER_NODE_BY_LAYER } from '../model/layerNodes.ts'
import { formatKeyValueStoreCall, formatKeyValueStoreResult } from '../model/statusText.ts'
import styles from './figure.module.css'
import type { StackFigureProps } from './LayerCells.tsx'

const LAYER_PURPOSES: Readonly<Record<CombinedSystemsLayer, string>> = {
  mapreduce: 'runs the job',
  mesos: 'offers resources',
  hdfs: 'stores the files',
  chord: 'locates the keys',
  quorum: 'stores the counts',
}

/**
 * Draws the items beside the machines: masters, clients, each layer's crash detection status, and the store's current
 * request.
 */
export function StackMastersAndClients({ picture, plan, chosen }: StackFigureProps) {
  const { frame, active, request } = picture
  const effects = getCrashEffectsOnLayers(picture)
  const isBeside = plan.masterPlacement === 'beside'
  return (
    <>
      {COMBINED_SYSTEMS_LAYERS.map((layer, i) => {
        const { head, height, nodeBoxes } = plan.rows[layer]
        const { isUndetected, detectionStep, when } = effects[i] ?? {}
        return (
          <g key={layer} data-row={layer} data-unnoticed={isUndetected || undefined}>
            {isBeside && i > 0 && (
              <path className={styles.rule} d={`M0 ${head}H${plan.left - GAP_BESIDE_MACHINE_COLUMNS}`} />
            )}
            {isBeside && height > 36 && (
              <text
                y={head + Math.min(40, height - 3)}
                className={isUndetected ? styles.failed : detectionStep && styles.repaired}
              >
                {isUndetected ? 'crash undetected' : detectionStep ? `detected in ${when}` : LAYER_PURPOSES[layer]}
              </text>
            )}
            {isBeside && height > 46 && !MASTER_NODE_BY_LAYER[layer] && (
              <text className={styles.quiet} y={head + 57}>
                no master
              </text>
            )}
            {nodeBoxes.map(({ node, ...box }) => (
              <g
                key={node}
                className={styles.seat}
                data-node={node}
                data-is={
                  node === chosen ? 'chosen' : node === frame.last?.node && layer === active.layer ? 'active' : 'up'
                }
              >
                <rect {...box} rx={6} />
                <text x={rectCenter(box).x} y={rectCenter(box).y + 4.5}>
                  {truncateTextToWidth(String(node), box.width - 6, 13)}
                </text>
              </g>
            ))}
          </g>
        )
      })}
      {request && plan.masterPlacement !== 'none' && <RequestSummary request={request} plan={plan} />}
    </>
  )
}

function RequestSummary({ request, plan }: { request: KeyValueStoreRequest; plan: CombinedSystemsLayout }) {
  const { masterPlacement, right, width } = plan
  const { chord, quorum } = plan.rows
  const word = truncateTextToWidth(request.word, 46, 13)
  const call = formatKeyValueStoreCall({ ...request, word })
  const answer = formatKeyValueStoreResult(request)
  const isAbove = masterPlacement === 'above'
  const x = (right + GAP_BESIDE_MACHINE_COLUMNS + width) / 2
  const bottom = quorum.y + quorum.height - 5
  const isCount = request.verb === 'get' && request.answer !== undefined && answer.length < 6
  return (
    <g
      className={request.isOutdated ? styles.quiet : styles.asked}
      textAnchor={isAbove ? 'end' : 'middle'}
      data-request
    >
      <text x={isAbove ? width : x} y={isAbove ? chord.head + 16 : chord.y + chord.height - 13}>
        hash: {ringIdOfMachineOrWord(request.word)}
      </text>
      <text x={isAbove ? width - 56 : x} y={isAbove ? quorum.head + 16 : bottom - 26}>
        {call} {isAbove && answer}
      </text>
      {!isAbove && (
        <text x={x} y={bottom - (isCount ? 0 : 5)} fontSize={isCount ? 26 : 15}>
          {truncateTextToWidth(answer, 96, 15)}
        </text>
      )}
    </g>
  )
}
