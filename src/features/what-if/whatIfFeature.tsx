import { Split } from 'lucide-react'
import type { Feature, SlotProps } from '../../ui/slots.tsx'
import { ArrivalOrderBadge } from './ArrivalOrderBadge.tsx'
import { OrderPreviewOverlay } from './OrderPreviewOverlay.tsx'
import { WhatIfPanel } from './WhatIfPanel.tsx'
import { isWhatIfAvailable, openWhatIfPanel, usePreviewedOrder } from './whatIfStore.ts'

/** "What if?": simulates every order in which the messages in flight can arrive. */
export const whatIfFeature: Feature = {
  panel: { id: 'Futures', label: 'What if?', Content: WhatIfPanel, kind: 'state' },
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
