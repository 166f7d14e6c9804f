import { render, renderHook } from '@testing-library/react'
import type { ReactNode } from 'react'
import { expect, test } from 'vitest'
import {
  FeatureSlot,
  type RunPageFeature,
  RunPageFeaturesContext,
  useFeatureSlotContents,
} from '../../../src/ui/slots.tsx'

const onFieldClick = () => {}
const features: RunPageFeature[] = [
  { MessageBadge: ({ x }) => <p>x={x};</p> },
  { SidebarFooter: () => <p>footer</p>, onFieldClick },
  { MessageBadge: ({ y }) => <p>y={y};</p> },
]
const wrapper = ({ children }: { children: ReactNode }) => (
  <RunPageFeaturesContext value={features}>{children}</RunPageFeaturesContext>
)

test('a slot renders only its own components, with its props, in the order of the features', () => {
  const { container } = render(<FeatureSlot name="MessageBadge" message={1} x={2} y={3} />, { wrapper })
  expect(container.textContent).toBe('x=2;y=3;')
})

test('a slot is empty outside the run page', () => {
  expect(render(<FeatureSlot name="SidebarFooter" />).container).toBeEmptyDOMElement()
})

test('the contents of a slot omit features that do not fill it', () => {
  const { result } = renderHook(() => useFeatureSlotContents('onFieldClick'), { wrapper })
  expect(result.current).toEqual([onFieldClick])
})
