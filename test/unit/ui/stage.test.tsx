/** @module-tag slow */
import { fireEvent, render, screen } from '@testing-library/react'
import { describe, expect, test, vi } from 'vitest'
import { createConfigInputPropsFactory } from '../../../src/store/session/editConfig.ts'
import { ActionForm } from '../../../src/ui/controls/ActionForm.tsx'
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
    render(
      <ActionBar>
        <ActionForm label="First" fields={[]} onSubmit={() => true} />
        <ActionForm label="Second" fields={[]} onSubmit={() => true} />
      </ActionBar>,
    )
    for (const name of ['First', 'Second']) fireEvent.click(screen.getByRole('button', { name }))
    expect(screen.getByRole('form')).toHaveAccessibleName('Second')
  })
})

test('a bound control shows and edits only its own configuration field', () => {
  const edit = vi.fn()
  const { value, onChange } = createConfigInputPropsFactory({ n: 3, w: 2 }, edit)('w', 'the write quorum')
  onChange(value + 1)
  expect(edit).toHaveBeenCalledWith('the write quorum', { w: 3 })
})
