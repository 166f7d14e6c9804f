import { Split } from 'lucide-react'
import { searchFramesFromCursor } from '../../scene/startingPoints.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { createOnDemandPanel } from '../../ui/hooks/loadOnDemand.tsx'
import type { FeaturePropsBySlotName, RunPageFeature } from '../../ui/slots.tsx'
import type { TryItActionOrUnavailableReason, TryItTabInputs } from '../../ui/tryIt.ts'
import { ArrivalOrderBadge } from './ArrivalOrderBadge.tsx'
import { isWhatIfAvailable, openWhatIfPanel, usePreviewedDeliveryOrder } from './whatIfStore.ts'

const WhatIfPanel = createOnDemandPanel(
  'the What if? panel',
  async () => (await import('./WhatIfPanel.tsx')).WhatIfPanel,
)

/** "What if?": simulates every order in which the messages in flight can arrive. */
export const whatIfFeature: RunPageFeature = {
  panel: { id: 'Futures', label: 'What if?', Content: WhatIfPanel },
  tryIt: [
    {
      id: 'orders',
      title: 'Try all delivery orders',
      description: 'See whether the order changes the result.',
      example: { lab: 'quorum', name: 'quorum-new-then-old', step: 12, notice: 'Opens an example from Quorums.' },
      plan: planDeliveryOrders,
    },
  ],
  MessageBadge: PreviewedPositionBadge,
  InFlightAction: ({ opened, className }) =>
    isWhatIfAvailable(opened) && (
      <button
        type="button"
        className={className}
        data-asks-futures
        aria-label="What if?"
        title="What if these messages arrive in a different order? (W)"
        onClick={openWhatIfPanel}
      >
        <Split size={16} />
        <span>What if?</span>
      </button>
    ),
}

function PreviewedPositionBadge({ message, ...position }: FeaturePropsBySlotName['MessageBadge']) {
  const number = usePreviewedDeliveryOrder(({ order }) => order.indexOf(message) + 1)
  return number > 0 && <ArrivalOrderBadge {...position} number={number} />
}

function planDeliveryOrders({ opened: { recording, cursor }, views }: TryItTabInputs): TryItActionOrUnavailableReason {
  if (views.tryIt?.hasNoNetwork) return undefined
  const point = searchFramesFromCursor(recording, cursor, (frame) => isWhatIfAvailable({ frame }) || undefined)
  if (point === undefined) return { obstacle: 'This run sends only one message at a time.' }
  return {
    start() {
      jumpToStep(point.step)
      openWhatIfPanel()
    },
  }
}
