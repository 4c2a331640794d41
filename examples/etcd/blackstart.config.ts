// Commands run in this folder can use the products defined here: npx blackstart up etcd
import './etcd.ts';
