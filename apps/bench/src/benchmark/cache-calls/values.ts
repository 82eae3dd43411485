export type ValueKind = 'tiny' | 'html' | 'records';

export const values: Readonly<Record<ValueKind, unknown>> = {
  tiny: { id: 1 },
  html: Array.from({ length: 186 }, (_, id) => tableRow(id)).join(''),
  records: Array.from({ length: 70 }, (_, id) => product(id)),
};

export const valueTitles: Readonly<Partial<Record<ValueKind, string>>> = {
  html: '19 KB of HTML',
  records: '9 KB of records',
};

function tableRow(id: number): string {
  return `<tr class="row"><td><a href="/products/${id}">Product ${id}</a></td><td style="color: red">Sold</td></tr>\n`;
}

function product(id: number): object {
  return {
    id,
    name: `Product ${id}`,
    tags: ['tea', 'green'],
    price: { amount: id * 10, currency: 'EUR' },
    stock: [{ site: 'north', count: id }],
  };
}
