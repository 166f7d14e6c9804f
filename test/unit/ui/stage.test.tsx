/** @module-tag slow */
import { fireEvent, render, screen, waitFor } from '@testing-library/react'
import { describe, expect, test, vi } from 'vitest'
import { listSearchableCommands } from '../../../src/store/searchableCommands.ts'
import { createConfigInputPropsFactory } from '../../../src/store/session/editConfig.ts'
import { choiceField, integerField, textField, toActionArguments } from '../../../src/ui/controls/actionFields.ts'
import { ActionBar } from '../../../src/ui/stage/ActionBar.tsx'
import { buildNodeMenu, createActionMenuItem } from '../../../src/ui/stage/nodeMenu.ts'
import { DataTable } from '../../../src/ui/stage/TableView.tsx'

test.each([
  ['up', ['Stall', 'Crash']],
  ['crashed', ['Recover']],
  ['stopped', []],
] as const)('the menu of a node that is %s has the items %j', (status, labels) => {
  const stall = createActionMenuItem('Stall', '', { do: 'stall' })
  const menu = buildNodeMenu({ status: () => status }, 'a', { crash: '', recover: '' }, (crash) => [stall, crash])
  expect(menu.map(({ label }) => label)).toEqual(labels)
})

describe('DataTable', () => {
  test('omits hidden columns and adds data attributes', () => {
    const titles = ['Node', false, { title: 'Keys', field: 'keys' }] as const
    const { container } = render(
      <DataTable caption="Nodes" titles={titles} rows={[{ 'data-row': 'a', cells: ['a', 'hidden', 3] }]} />,
    )
    expect(screen.getAllByRole('columnheader')).toHaveLength(2)
    expect(screen.getByRole('rowheader')).toHaveTextContent('a')
    expect(container.querySelector('[data-row=a] [data-field=keys]')).toHaveTextContent('3')
  })

  test('renders no empty table with omitIfEmpty', () => {
    expect(
      render(<DataTable caption="Nodes" titles={['Node']} rows={[]} omitIfEmpty />).container,
    ).toBeEmptyDOMElement()
  })
})

describe('action forms', () => {
  test('a dropdown starts with the preferred option, or else with the first', () => {
    expect(['b', 'z'].map((preferred) => choiceField('node', 'Node', ['a', 'b'], preferred).initial)).toEqual([
      'b',
      'a',
    ])
  })

  test('only integer fields become numbers', () => {
    const fields = [textField('file', 'File', ''), integerField('bytes', 'Bytes', [1, 9], 1)]
    expect(toActionArguments(fields, { file: '7', bytes: '8' })).toEqual({ file: '7', bytes: 8 })
  })

  test('an action bar keeps at most one form open', { tags: ['slow'] }, () => {
    render(<ActionBar actions={['First', 'Second'].map((label) => ({ label, fields: [], onSubmit: () => true }))} />)
    for (const name of ['First', 'Second']) fireEvent.click(screen.getByRole('button', { name }))
    expect(screen.getByRole('form')).toHaveAccessibleName('Second')
  })
})

describe('the search', () => {
  const choose = (label: string) =>
    listSearchableCommands()
      .find(({ title }) => title === label)
      ?.run()

  test('lists the enabled entries of a closed menu, and runs one without opening the menu', async () => {
    const run = vi.fn()
    const { unmount } = render(
      <ActionBar
        more={[
          { label: 'Rebalance', run },
          { label: 'Submit', disabled: true, run },
        ]}
      />,
    )
    expect(listSearchableCommands().map(({ title }) => title)).toEqual(['Rebalance'])
    choose('Rebalance')
    await waitFor(() => expect(run).toHaveBeenCalledOnce())
    expect(screen.queryByText('Rebalance')).toBeNull()
    unmount()
    expect(listSearchableCommands()).toEqual([])
  })

  test('opens a form in a closed submenu, and the menu closes after the submit', async () => {
    render(<ActionBar more={{ label: 'Tools', entries: { label: 'Read', fields: [], onSubmit: () => true } }} />)
    choose('Read')
    fireEvent.submit(await screen.findByRole('form', { name: 'Read' }, { timeout: 10_000 }))
    expect(screen.queryByText('Read')).toBeNull()
  })
})

test('a bound control shows and edits only its own configuration field', () => {
  const edit = vi.fn()
  const { value, onChange } = createConfigInputPropsFactory({ n: 3, w: 2 }, edit)('w', 'the write quorum')
  onChange(value + 1)
  expect(edit).toHaveBeenCalledWith('the write quorum', { w: 3 })
})
