import { act, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { deriveRunStore } from '../../../src/store/runStore.ts'
import { createViewStore, mainView, useView, ViewStoreContext } from '../../../src/store/view.ts'

function Selection() {
  return <output>{useView((view) => view.selected)}</output>
}

const selections = () => screen.getAllByRole('status').map(({ textContent }) => textContent)

afterEach(() => act(() => mainView.getState().select(undefined)))

test('a component reads the store of its own run, and `getState` reads the main run', () => {
  const side = createViewStore({ selected: 1 })
  render(
    <>
      <Selection />
      <ViewStoreContext value={side}>
        <Selection />
      </ViewStoreContext>
    </>,
  )
  act(() => mainView.getState().select(2))
  expect(selections()).toEqual(['2', '1'])
  act(() => side.getState().select(3))
  expect(selections()).toEqual(['2', '3'])
  expect(useView.getState().selected).toBe(2)
})

test('a derived store follows its source, and keeps its state until the source changes', () => {
  const derived = deriveRunStore(mainView, (view) => ({ ...view, selected: `layer/${view.selected}` }))
  render(
    <ViewStoreContext value={derived}>
      <Selection />
    </ViewStoreContext>,
  )
  act(() => mainView.getState().select(2))
  expect(selections()).toEqual(['layer/2'])
  expect(derived.getState()).toBe(derived.getState())
})
