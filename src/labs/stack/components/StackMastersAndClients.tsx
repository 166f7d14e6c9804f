import { COMBINED_SYSTEMS_LAYERS, type CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { ringIdOfMachineOrWord } from '../../../protocols/stack/parts.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { type CombinedSystemsLayout, GAP_BESIDE_MACHINE_COLUMNS } from '../layout/stackLayout.ts'
import { getCrashEffectsOnLayers } from '../model/crashEffects.ts'
import type { KeyValueStoreRequest } from '../model/currentActivity.ts'
import { MASTER_NODE_BY_LAYER } from '../model/layerNodes.ts'
import { formatKeyValueStoreCall, formatKeyValueStoreResult } from '../model/statusText.ts'
import type { StackScene } from '../scene.ts'
import { STACK_LOOKS } from './TaskOrBlockTile.tsx'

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
export function StackMastersAndClients({ picture, plan, chosen }: StackScene) {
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
              <path {...paintLine('background')} d={`M0 ${head}H${plan.left - GAP_BESIDE_MACHINE_COLUMNS}`} />
            )}
            {isBeside && height > 36 && (
              <SmallFigureText
                x={0}
                y={head + Math.min(40, height - 3) - 4.5}
                tone={isUndetected ? 'failed' : detectionStep ? 'joining' : 'plain'}
                text={isUndetected ? 'crash undetected' : detectionStep ? `detected in ${when}` : LAYER_PURPOSES[layer]}
              />
            )}
            {isBeside && height > 46 && !MASTER_NODE_BY_LAYER[layer] && (
              <SmallFigureText x={0} y={head + 52.5} tone="muted" text="no master" />
            )}
            {nodeBoxes.map(({ node, ...box }) => {
              const is =
                node === chosen ? 'chosen' : node === frame.last?.node && layer === active.layer ? 'active' : 'plain'
              const { shape, text } = STACK_LOOKS[is]
              return (
                <g key={node} cursor="pointer" data-node={node} data-is={is}>
                  <LabeledBox {...text} {...{ box, shape }} radius={6} width={box.width - 6} size={13} text={node} />
                </g>
              )
            })}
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
  const style = { tone: request.isOutdated ? 'muted' : 'key', anchor: isAbove ? 'end' : 'middle' } as const
  return (
    <g data-request>
      <SmallFigureText
        {...style}
        x={isAbove ? width : x}
        y={isAbove ? chord.head + 11.5 : chord.y + chord.height - 17.5}
        text={`hash: ${ringIdOfMachineOrWord(request.word)}`}
      />
      <SmallFigureText
        {...style}
        x={isAbove ? width - 56 : x}
        y={isAbove ? quorum.head + 11.5 : bottom - 30.5}
        text={isAbove ? `${call} ${answer}` : call}
      />
      {!isAbove && (
        <SmallFigureText {...style} x={x} y={bottom - 9.5} width={96} size={isCount ? 26 : 15} text={answer} />
      )}
    </g>
  )
}
