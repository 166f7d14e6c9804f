import { Split } from 'lucide-react'
import { findFromCursor } from '../../scene/startingPoints.ts'
import { usePlayer } from '../../store/player/player.ts'
import type { Feature, SlotProps } from '../../ui/slots.tsx'
import type { TryItContext, TryItPlan } from '../../ui/tryIt.ts'
import { ArrivalOrderBadge } from './ArrivalOrderBadge.tsx'
import { OrderPreviewOverlay } from './OrderPreviewOverlay.tsx'
import { WhatIfPanel } from './WhatIfPanel.tsx'
import { isWhatIfAvailable, openWhatIfPanel, usePreviewedOrder } from './whatIfStore.ts'

/** "What if?": simulates every order in which the messages in flight can arrive. */
export const whatIfFeature: Feature = {
  panel: { id: 'Futures', label: 'What if?', Content: WhatIfPanel, kind: 'state' },
  tryIt: [
    {
      id: 'orders',
      title: 'Try all delivery orders',
      description: 'See whether the order changes the result.',
      Icon: Split,
      example: {
        lab: 'quorum',
        name: 'quorum-new-then-old',
        step: 12,
        notice: 'Opens an example from Quorums.',
      },
      plan: planDeliveryOrders,
    },
  ],
  TimelineOverlay: OrderPreviewOverlay,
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
        <Split size={16} aria-hidden="true" />
        <span>What if?</span>
      </button>
    ),
}

function PreviewedPositionBadge({ message, ...position }: SlotProps['MessageBadge']) {
  const number = usePreviewedOrder(({ order }) => order.indexOf(message) + 1)
  return number > 0 && <ArrivalOrderBadge {...position} number={number} />
}

function planDeliveryOrders({ opened: { recording, cursor }, views }: TryItContext): TryItPlan {
  if (views.tryIt?.hasNoNetwork) return undefined
  const point = findFromCursor(recording, cursor, (frame) => isWhatIfAvailable({ frame }) || undefined)
  if (point === undefined) return { obstacle: 'This run sends only one message at a time.' }
  return {
    start() {
      usePlayer.getState().seek(point.step)
      openWhatIfPanel()
    },
  }
}
