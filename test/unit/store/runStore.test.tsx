import { act, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { deriveReadOnlyStore } from '../../../src/store/runStore.ts'
import { useSession } from '../../../src/store/session/session.ts'
import { createViewStore, mainView, useView, useViewStore, ViewStoreContext } from '../../../src/store/view.ts'

function Selection() {
  return <output>{useView((view) => view.selected)}</output>
}

const selections = () => screen.getAllByRole('status').map(({ textContent }) => textContent)

afterEach(() => act(() => mainView.getState().select(undefined)))

test('a component reads the store of its own run', () => {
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
  expect(mainView.getState().selected).toBe(2)
})

test('an event handler changes the store of its own run, and leaves the main run alone', () => {
  function SelectButton() {
    const view = useViewStore()
    return <button type="button" onClick={() => view.getState().select(7)} />
  }
  const side = createViewStore()
  render(
    <ViewStoreContext value={side}>
      <SelectButton />
    </ViewStoreContext>,
  )
  fireEvent.click(screen.getByRole('button'))
  expect([side.getState().selected, mainView.getState().selected]).toEqual([7, undefined])
})

test.each(['getState', 'setState', 'subscribe'])('the hooks have no `%s`, which would ignore the context', (method) => {
  expect(useSession).not.toHaveProperty(method)
  expect(useView).not.toHaveProperty(method)
})

test('a derived store follows its source, and keeps its state until the source changes', () => {
  const derived = deriveReadOnlyStore(mainView, (view) => ({ ...view, selected: `layer/${view.selected}` }))
  render(
    <ViewStoreContext value={derived}>
      <Selection />
    </ViewStoreContext>,
  )
  act(() => mainView.getState().select(2))
  expect(selections()).toEqual(['layer/2'])
  expect(derived.getState()).toBe(derived.getState())
})
