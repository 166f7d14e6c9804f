/** Matches a framework of version 1.1, which was written as `name,cpus,mem_gb,weight,gpus`. The GPUs were optional. */
const OLD_ROW = /^[^,:\n]+(?:,[^,:\n]*){3,4}$/

const withUnit = (amount: string, unit: string): string => (/\d$/.test(amount) ? `${amount}${unit}` : amount)

/** Rewrites the frameworks of the page `mesos/exercise`. A URL state of version 1.1 names no question. */
export function upgradeDrfQuery(query: URLSearchParams): void {
  const rows = query.get('frameworks')?.split(';')
  if (query.has('question') || !rows?.every((row) => OLD_ROW.test(row))) return
  // Version 1.1 ignored a demand for GPUs if the cluster had none.
  const hasGpus = Number.parseFloat(query.get('gpus') ?? '') > 0
  const lines = rows.map((row) => {
    const [name, cpus = '', mem_gb = '', weight = '', gpus] = row.split(',').map((cell) => cell.trim())
    const amounts = [
      withUnit(cpus, ' CPU'),
      withUnit(mem_gb, ' GB'),
      hasGpus && withUnit(gpus || '0', ' GPU'),
      weight !== '1' && withUnit(weight, 'x'),
    ]
    return `${name}: ${amounts.filter(Boolean).join(', ')}`
  })
  query.set('frameworks', lines.join('\n'))
}
