// The data of the block explorer. pkg/internal/viewer/explorer defines it and explains its fields.

export type Step = { sibling: string; left?: boolean; result: string };
export type Payment = { text: string; hash: string; proof?: Step[] };
export type Balance = { name: string; coins: number; change?: number };
export type Block = {
  name: string;
  hash: string;
  previous?: string;
  root?: string;
  difficulty: number;
  nonce: number;
  origin: string;
  fate: string;
  payments?: Payment[];
  balances?: Balance[];
};
export type ExplorerData = { standIn?: boolean; opened: string; blocks: Block[] };
