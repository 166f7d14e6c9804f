import { simulate } from '../../src/engine/run/simulation.ts'
import { narratedMapReduceProtocol } from '../../src/narration/mapreduce/protocol.ts'
import { job } from './locators/mapreduce.ts'
import { expect, open, showPanel, test } from './support/fixtures.ts'
import { seek } from './support/mapreduce.ts'
import { modelOf } from './support/model.ts'

// Beside a panel, only a large window has space for the output files during the map phase.
test.use({ preferences: { sidePanel: 'State' }, viewport: { width: 1920, height: 1080 } })

test('the figure follows a chain from job to job, and the sidebar lists the HDFS bytes of each job', async ({
  page,
}) => {
  const model = await modelOf('mapreduce-pagerank')
  const [first] = simulate(narratedMapReduceProtocol, model.scenario).jobs
  const stepOf = (id: string) => model.findStep((step) => step.milestone?.id === id)
  const position = page.locator('[data-chain-position]')
  await open(page, '#/mapreduce/mapreduce-pagerank/0')
  await seek(page, stepOf('chainedJobDone(1)'))
  await expect(position).toHaveAttribute('data-chain-position', '1')
  await expect(job.output(page, 0)).toHaveAttribute('data-standing', 'stored')
  await showPanel(page, 'State', 'Master')
  await job.jobsSection(page).click()
  await expect(page.locator('[data-chained-job="total"] td')).toHaveText([
    `${first.hdfs_read_bytes} B`,
    `${first.hdfs_written_bytes} B`,
  ])
  await seek(page, stepOf('chainedJobStarts(2)'))
  await expect(position).toHaveAttribute('data-chain-position', '2')
  await expect(job.output(page, 0)).toHaveAttribute('data-standing', 'none')
})
